// Command load plays agents against an OpAMP server. It reads one command from each line of its
// standard input, answers each with its counts as a line of JSON, and ends with its input.
//
//	connect N PAUSE      starts N more agents, one after each pause; 0s starts all at once
//	heartbeat INTERVAL   from now on, for all agents; 0s stops heartbeats
//	reconnect            drops every WebSocket
//	report FILE N        each agent replays this self-telemetry report, over at most N connections
//	stop-reports         returns when the last report has its response
//	counts               does nothing else
package main

import (
	"bufio"
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"strconv"
	"strings"
	"sync/atomic"
	"syscall"
	"time"
)

type load struct {
	url, token string
	polling    bool
	agents     []*agent
	reports    *telemetry

	interval       time.Duration
	heartbeating   context.Context
	stopHeartbeats context.CancelFunc

	connected, configured, registrations, heartbeats atomic.Int64
	handshakes, refused, unanswered, lost, errors    atomic.Int64
}

func main() {
	url := flag.String("url", "", "http://HOST:PORT or https://HOST:PORT of the server")
	token := flag.String("token", "", "enrollment token")
	polling := flag.Bool("polling", false, "each message is an HTTP request")
	flag.Parse()
	l := &load{url: *url, token: *token, polling: *polling, reports: newTelemetry(*url, *token)}
	l.heartbeat(30 * time.Second)
	output := json.NewEncoder(os.Stdout)
	for input := bufio.NewScanner(os.Stdin); input.Scan(); {
		l.run(input.Text())
		exitOn(output.Encode(l.counts()))
	}
}

func (l *load) run(line string) {
	command, rest, _ := strings.Cut(line, " ")
	// A file name may have spaces.
	space := strings.LastIndexByte(rest, ' ')
	first, last := rest[:max(0, space)], rest[space+1:]
	switch command {
	case "connect":
		l.connect(must(strconv.Atoi(first)), must(time.ParseDuration(last)))
	case "heartbeat":
		l.heartbeat(must(time.ParseDuration(last)))
	case "reconnect":
		for _, a := range l.agents {
			a.disconnect()
		}
	case "report":
		exitOn(l.reports.start(first, l.agents, must(strconv.Atoi(last))))
	case "stop-reports":
		l.reports.stop()
	case "counts":
	default:
		exitOn(fmt.Errorf("unknown command %q", line))
	}
}

func (l *load) connect(agents int, pause time.Duration) {
	for i := range agents {
		a := newAgent(l, len(l.agents))
		l.agents = append(l.agents, a)
		time.AfterFunc(time.Duration(i)*pause, a.start)
		go a.sendHeartbeats(l.heartbeating, l.interval)
	}
}

func (l *load) heartbeat(interval time.Duration) {
	if l.stopHeartbeats != nil {
		l.stopHeartbeats()
	}
	l.interval = interval
	l.heartbeating, l.stopHeartbeats = context.WithCancel(context.Background())
	for _, a := range l.agents {
		go a.sendHeartbeats(l.heartbeating, interval)
	}
}

func (l *load) counts() map[string]any {
	var usage syscall.Rusage
	exitOn(syscall.Getrusage(syscall.RUSAGE_SELF, &usage))
	return map[string]any{
		"connected":       l.connected.Load(),
		"configured":      l.configured.Load(),
		"registrations":   l.registrations.Load(),
		"heartbeats":      l.heartbeats.Load(),
		"handshakes":      l.handshakes.Load(),
		"refused":         l.refused.Load(),
		"unanswered":      l.unanswered.Load(),
		"lost":            l.lost.Load(),
		"errors":          l.errors.Load(),
		"reportsAccepted": l.reports.accepted.Load(),
		"reportsFailed":   l.reports.failures(),
		"keptConnections": l.reports.kept.Load(),
		"cpuSeconds":      time.Duration(usage.Utime.Nano() + usage.Stime.Nano()).Seconds(),
		"peakKilobytes":   usage.Maxrss,
	}
}

func must[T any](value T, err error) T {
	exitOn(err)
	return value
}

func exitOn(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}
