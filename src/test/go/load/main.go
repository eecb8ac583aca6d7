// Command load plays agents against an OpAMP server. It reads one command from each line of its
// standard input, answers each with its counts as a line of JSON, and ends with its input.
//
//	connect N PAUSE      starts N more agents, one after each pause; 0s starts all at once
//	heartbeat INTERVAL   from now on, for all agents; 0s stops heartbeats
//	endpoints [ADDR...]  new connections go to one of these, instead of the URL's host
//	report INTERVAL N    turns self-telemetry on; running collectors share at most N connections
//	histories            answers with the collector starts of each agent instead
//	stop-reports         returns when the last report has its response
//	reset-fewest         starts the count fewestConnected again
//	counts               does nothing else
//
// With -record, it writes the file of -recording from a real supervisor instead.
package main

import (
	"bufio"
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"runtime/debug"
	"strconv"
	"strings"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/open-telemetry/opamp-go/protobufs"
)

type load struct {
	url, token string
	polling    bool
	agents     []*agent
	reports    *telemetry

	recording    *recording
	components   *protobufs.AgentToServer
	applyTimeout time.Duration
	siteSize     int
	ownAddresses bool
	endpoints    atomic.Pointer[[]string]

	interval       time.Duration
	heartbeating   context.Context
	stopHeartbeats context.CancelFunc

	connected, configured, heartbeats             atomic.Int64
	starts, rejected, fullStates                  atomic.Int64
	handshakes, refused, unanswered, lost, errors atomic.Int64

	// fewestConnected is the exact minimum of connected, which samples would miss.
	fewestConnected atomic.Int64
}

func main() {
	l := &load{}
	flag.StringVar(&l.url, "url", "", "http://HOST:PORT or https://HOST:PORT of the server; with -record, of the collector's OTLP receiver")
	flag.StringVar(&l.token, "token", "", "enrollment token")
	flag.BoolVar(&l.polling, "polling", false, "each message is an HTTP request")
	flag.BoolVar(&l.ownAddresses, "own-addresses", false, "each agent connects from an address of its own in 127.0.0.0/8")
	flag.IntVar(&l.siteSize, "site-size", 25, "consecutive agents with the same site marker")
	flag.DurationVar(&l.applyTimeout, "apply-timeout", 0, "the supervisor's config_apply_timeout")
	recordingFile := flag.String("recording", "", "file to replay; without one, messages are minimal")
	reportInterval := flag.Duration("report-interval", 30*time.Second, "that the effective configurations of a recording show")
	reportFile := flag.String("report", "", "gzipped OTLP metrics report, for agents without a recording")
	configFile := flag.String("record", "", "collector configuration to record")
	flag.Parse()
	switch {
	case *configFile != "":
		record(*configFile, l.url, *recordingFile)
		return
	case *recordingFile != "":
		l.recording = readRecording(*recordingFile, *reportInterval)
	default:
		l.recording = minimalRecording(*reportFile)
	}
	// The agents' state is large and long-lived, and collecting it takes CPU from the server.
	debug.SetGCPercent(300)
	l.components = &protobufs.AgentToServer{AvailableComponents: decode(l.recording.Components).AvailableComponents}
	l.reports = newTelemetry(l.url, l.token)
	l.heartbeat(30 * time.Second)
	output := json.NewEncoder(os.Stdout)
	for input := bufio.NewScanner(os.Stdin); input.Scan(); {
		exitOn(output.Encode(l.run(input.Text())))
	}
}

func (l *load) run(line string) map[string]any {
	command, rest, _ := strings.Cut(line, " ")
	first, second, _ := strings.Cut(rest, " ")
	switch command {
	case "connect":
		l.connect(must(strconv.Atoi(first)), must(time.ParseDuration(second)))
	case "heartbeat":
		l.heartbeat(must(time.ParseDuration(first)))
	case "endpoints":
		endpoints := strings.Fields(rest)
		l.endpoints.Store(&endpoints)
	case "report":
		l.reports.start(must(time.ParseDuration(first)), l.agents, must(strconv.Atoi(second)))
	case "histories":
		histories := make([]string, len(l.agents))
		for i, a := range l.agents {
			histories[i] = a.supervisor.starts()
		}
		return map[string]any{"histories": histories}
	case "stop-reports":
		l.reports.stop()
	case "reset-fewest":
		l.fewestConnected.Store(l.connected.Load())
	case "counts":
	default:
		exitOn(fmt.Errorf("unknown command %q", line))
	}
	return l.counts()
}

func (l *load) connect(agents int, pause time.Duration) {
	for i := range agents {
		a := newAgent(l, len(l.agents))
		l.agents = append(l.agents, a)
		time.AfterFunc(time.Duration(i)*pause, a.start)
		go a.sendHeartbeats(l.heartbeating, l.interval)
	}
}

func (l *load) disconnected() {
	now := l.connected.Add(-1)
	for {
		fewest := l.fewestConnected.Load()
		if now >= fewest || l.fewestConnected.CompareAndSwap(fewest, now) {
			return
		}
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
	now, backoff := time.Now().UnixMilli(), int64(0)
	for _, a := range l.agents {
		backoff = max(backoff, a.retryAt.Load()-now)
	}
	return map[string]any{
		"connected":       l.connected.Load(),
		"fewestConnected": l.fewestConnected.Load(),
		"configured":      l.configured.Load(),
		"starts":          l.starts.Load(),
		"rejected":        l.rejected.Load(),
		"fullStates":      l.fullStates.Load(),
		"backoffMillis":   backoff,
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
