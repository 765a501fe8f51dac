#pragma once

/// The text of aws-rtt.csv: round trips between 33 AWS regions, as cloudping.co measured them in July 2025.
const char *_Nonnull nocturne_aws_round_trips(void);
