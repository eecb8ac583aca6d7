package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
)

// clockTicks is USER_HZ, which is 100 on every Linux.
const clockTicks = 100

// cpuSeconds is the processor time of a process and its descendants, such as the PostgreSQL of a
// development server, in user and system mode.
func cpuSeconds(pid int) float64 {
	stat, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	if err != nil {
		// A child that has just ended counts for its parent.
		return 0
	}
	// The name in brackets may hold spaces.
	fields := strings.Fields(string(stat[strings.LastIndexByte(string(stat), ')')+1:]))
	seconds := 0.0
	// User and system time of the process, then of the children that it has waited for.
	for _, field := range fields[11:15] {
		ticks, _ := strconv.ParseFloat(field, 64)
		seconds += ticks / clockTicks
	}
	for _, child := range children(pid) {
		seconds += cpuSeconds(child)
	}
	return seconds
}

func children(pid int) []int {
	var found []int
	files, _ := filepath.Glob("/proc/[0-9]*/stat")
	for _, file := range files {
		stat, _ := os.ReadFile(file)
		fields := strings.Fields(string(stat[strings.LastIndexByte(string(stat), ')')+1:]))
		if len(fields) > 1 && fields[1] == strconv.Itoa(pid) {
			child, _ := strconv.Atoi(filepath.Base(filepath.Dir(file)))
			found = append(found, child)
		}
	}
	return found
}

// statusKilobytes is the resident memory of a process (VmRSS), or its peak (VmHWM).
func statusKilobytes(pid int, field string) int {
	status, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
	if err != nil {
		panic(err)
	}
	for _, line := range strings.Split(string(status), "\n") {
		if rest, ok := strings.CutPrefix(line, field+":"); ok {
			kilobytes, _ := strconv.Atoi(strings.Fields(rest)[0])
			return kilobytes
		}
	}
	panic("no " + field)
}
