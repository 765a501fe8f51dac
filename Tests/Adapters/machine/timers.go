package main

import (
	"context"
	"fmt"
	"net"
	"os"
	"strings"
	"time"
)

// An alarm is one of the ways to wait. It rings once for each time that it is set and expires.
type alarm struct {
	set  func(time.Duration)
	stop func()
}

func afterFunc(ring func()) alarm {
	timer := time.AfterFunc(time.Hour, ring)
	return alarm{func(delay time.Duration) { timer.Reset(delay) }, func() { timer.Stop() }}
}

func channelTimer(ring func()) alarm {
	timer := time.NewTimer(time.Hour)
	go func() {
		for range timer.C {
			ring()
		}
	}()
	return alarm{func(delay time.Duration) { timer.Reset(delay) }, func() { timer.Stop() }}
}

func ticker(ring func()) alarm {
	ticks := time.NewTicker(time.Hour)
	go func() {
		for range ticks.C {
			ticks.Stop()
			ring()
		}
	}()
	return alarm{ticks.Reset, ticks.Stop}
}

func timeout(ring func()) alarm {
	stop := func() {}
	set := func(delay time.Duration) {
		stop()
		limited, cancel := context.WithTimeout(context.Background(), delay)
		stop = cancel
		go func() {
			if <-limited.Done(); limited.Err() == context.DeadlineExceeded {
				ring()
			}
		}()
	}
	return alarm{set, func() { stop() }}
}

func readDeadline(ring func()) alarm {
	socket, _ := net.ListenUDP("udp4", nil)
	stop := func() { _ = socket.SetReadDeadline(time.Time{}) }
	go func() {
		for {
			if _, err := socket.Read(make([]byte, 1)); os.IsTimeout(err) {
				stop()
				ring()
			}
		}
	}()
	return alarm{func(delay time.Duration) { _ = socket.SetReadDeadline(time.Now().Add(delay)) }, stop}
}

// timers follows the file that is named after its host. A line has a time, an alarm's number and
// a delay, which is 0 to stop the alarm. The times are in milliseconds.
func timers() {
	kinds := []func(func()) alarm{afterFunc, channelTimer, ticker, timeout, readDeadline}
	script, _ := os.ReadFile(host)
	start, alarms := time.Now(), map[int]alarm{}
	for _, line := range strings.Split(string(script), "\n") {
		var at, delay time.Duration
		var number int
		if _, err := fmt.Sscan(line, &at, &number, &delay); err != nil {
			panic(err)
		}
		time.Sleep(at*time.Millisecond - time.Since(start))
		if _, exists := alarms[number]; !exists {
			alarms[number] = kinds[number%len(kinds)](func() {
				show(host)(number, time.Since(start).Milliseconds())
			})
		}
		if delay == 0 {
			alarms[number].stop()
		} else {
			alarms[number].set(delay * time.Millisecond)
		}
	}
	time.Sleep(time.Hour)
}
