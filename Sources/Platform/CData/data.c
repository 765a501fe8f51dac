#include "data.h"

// Embedded by C, because Swift takes many seconds to compile so long an array.
#pragma clang diagnostic ignored "-Wc23-extensions"
static const char round_trips[] = {
#embed "aws-rtt.csv"
    , 0};

const char *nocturne_aws_round_trips(void) { return round_trips; }
