package main

import (
	"crypto/sha256"
	"embed"
	"encoding/hex"
	"io/fs"
	"strings"
)

//go:embed fields.go main.go named.go needs.go stamp.go trial.go
var sources embed.FS

// stamp tells the state of this program, so that a test finds descriptions that an older one made. Blank
// lines and lines of comments do not count.
func stamp() string {
	digest := sha256.New()
	names, err := fs.Glob(sources, "*.go") // sorted
	if err != nil {
		panic(err)
	}
	for _, name := range names {
		text, err := sources.ReadFile(name)
		if err != nil {
			panic(err)
		}
		for _, line := range strings.Split(string(text), "\n") {
			line = strings.TrimSpace(line)
			if line != "" && !strings.HasPrefix(line, "//") {
				digest.Write([]byte(line + "\n"))
			}
		}
	}
	return hex.EncodeToString(digest.Sum(nil))
}
