// Command load plays agents against an OpAMP server and puts what they got beside the processor
// time and memory of the server's process, which it reads from /proc.
package main

import (
	"flag"
	"fmt"
	"math"
	"math/rand"
	"net"
	"net/http"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/gorilla/websocket"
)

type load struct {
	pid        int
	polling    bool
	agents     []*agent
	refused    atomic.Int64
	unanswered atomic.Int64
	lost       atomic.Int64
	errors     atomic.Int64
	measuring  atomic.Bool
	mu         sync.Mutex
	latencies  []time.Duration
}

// maxFailures in a row take about a quarter of an hour.
const maxFailures = 25

// awaitRetry waits as a supervisor does: for Retry-After, or with exponential backoff when there
// was no response. It returns an error when a retry would not help.
func (l *load) awaitRetry(response *http.Response, failure error, failures int) error {
	if response == nil {
		if failures >= maxFailures {
			return failure
		}
		l.unanswered.Add(1)
		seconds := min(60, 0.5*math.Pow(1.5, float64(failures))) * (0.5 + rand.Float64())
		time.Sleep(time.Duration(seconds * float64(time.Second)))
		return nil
	}
	if response.StatusCode != http.StatusTooManyRequests && response.StatusCode != http.StatusServiceUnavailable {
		return fmt.Errorf("refused with %d", response.StatusCode)
	}
	l.refused.Add(1)
	seconds, _ := strconv.Atoi(response.Header.Get("Retry-After"))
	time.Sleep(time.Duration((float64(seconds) + rand.Float64()) * float64(time.Second)))
	return nil
}

func (l *load) measure(latency time.Duration) {
	if l.measuring.Load() {
		l.mu.Lock()
		l.latencies = append(l.latencies, latency)
		l.mu.Unlock()
	}
}

func main() {
	url := flag.String("url", "", "http://HOST:PORT or https://HOST:PORT of the server")
	token := flag.String("token", "", "enrollment token")
	pid := flag.Int("pid", 0, "of the server's process")
	collectors := flag.Int("collectors", 2000, "agents that take configurations")
	between := flag.Duration("between", 0, "time from one new agent to the next; by default all connect at once")
	perSecond := flag.Float64("heartbeats", 2, "of each agent in a second")
	warmUp := flag.Duration("warm-up", 15*time.Second, "heartbeats before the measurement")
	measured := flag.Duration("measure", 30*time.Second, "length of the measurement")
	name := flag.String("name", "", "of the server, in the output")
	polling := flag.Bool("polling", false, "each message is an HTTP request")
	report := flag.String("report", "", "a gzipped OTLP metrics request: measure again while each agent sends it every 30 s")
	reportConnections := flag.Int("report-connections", math.MaxInt, "most connections for those reports")
	flag.Parse()
	l := &load{pid: *pid, polling: *polling}
	fmt.Printf("%s, %d agents\n", *name, *collectors)
	for i := range *collectors {
		l.agents = append(l.agents, newAgent(l, i))
	}
	l.connect(*url+"/v1/opamp", *token, *between, time.Duration(float64(time.Second) / *perSecond))
	fmt.Printf("  memory after enrolling: %d MB\n", statusKilobytes(*pid, "VmRSS")/1024)
	if *measured > 0 {
		l.measureHeartbeats("heartbeats", *warmUp, *measured)
	}
	if *report != "" {
		reports, err := newTelemetry(*report, *url, *token)
		exitOn(err)
		reports.start(l.agents, *reportConnections)
		l.measureHeartbeats("with self-telemetry", *warmUp, *measured)
		fmt.Printf("  self-telemetry reports: %d accepted, %d failed\n", reports.accepted.Load(), reports.failed.Load())
	}
	fmt.Printf("  peak memory: %d MB\n", statusKilobytes(*pid, "VmHWM")/1024)
	fmt.Printf("  lost connections %d, error answers %d\n", l.lost.Load(), l.errors.Load())
}

func exitOn(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// connect starts all agents and waits until each has its configuration.
func (l *load) connect(url, token string, between, heartbeat time.Duration) {
	start, cpu := time.Now(), cpuSeconds(l.pid)
	dialer := &websocket.Dialer{
		HandshakeTimeout: 45 * time.Second, ReadBufferSize: 1024, WriteBufferSize: 1024,
		NetDial: (&net.Dialer{Timeout: 45 * time.Second}).Dial, TLSClientConfig: anyCertificate,
	}
	for i, a := range l.agents {
		time.Sleep(time.Until(start.Add(time.Duration(i) * between)))
		go func() {
			if l.polling {
				exitOn(a.beginPolling(url, token))
			} else {
				go a.stayConnected(dialer, strings.Replace(url, "http", "ws", 1), token)
			}
			time.Sleep(time.Duration(rand.Int63n(int64(heartbeat))))
			for ticks := time.Tick(heartbeat); ; <-ticks {
				if a.registered.Load() {
					_ = a.heartbeat()
				}
			}
		}()
	}
	for slices.ContainsFunc(l.agents, func(a *agent) bool { return !a.configured.Load() }) {
		if time.Since(start) > 20*time.Minute {
			exitOn(fmt.Errorf("not all agents have a configuration after 20 minutes; %d lost their connection", l.lost.Load()))
		}
		time.Sleep(100 * time.Millisecond)
	}
	used := cpuSeconds(l.pid) - cpu
	fmt.Printf("  enrolled: %.2f ms CPU each, in %.0f s; %d refusals with Retry-After, %d attempts without a response\n",
		1000*used/float64(len(l.agents)), time.Since(start).Seconds(), l.refused.Swap(0), l.unanswered.Swap(0))
}

func (l *load) measureHeartbeats(name string, warmUp, measured time.Duration) {
	time.Sleep(warmUp)
	l.measuring.Store(true)
	start, cpu, own := time.Now(), cpuSeconds(l.pid), cpuSeconds(os.Getpid())
	time.Sleep(measured)
	used, took := cpuSeconds(l.pid)-cpu, time.Since(start)
	own = cpuSeconds(os.Getpid()) - own
	l.measuring.Store(false)
	l.mu.Lock()
	latencies := l.latencies
	l.latencies = nil
	l.mu.Unlock()
	slices.Sort(latencies)
	fmt.Printf("  %s: %d in %.0f s, %.2f CPU s, %.0f per CPU second; p50 %.2f ms, p99 %.2f ms; %d refused or failed\n",
		name, len(latencies), took.Seconds(), used, float64(len(latencies))/used,
		milliseconds(latencies, 50), milliseconds(latencies, 99), l.refused.Swap(0)+l.unanswered.Swap(0))
	fmt.Printf("  client: %.2f CPU s, %d MB\n", own, statusKilobytes(os.Getpid(), "VmRSS")/1024)
}

func milliseconds(sorted []time.Duration, percent int) float64 {
	if len(sorted) == 0 {
		return 0
	}
	return float64(sorted[min(len(sorted)-1, len(sorted)*percent/100)].Microseconds()) / 1000
}
