package main

import (
	"errors"
	"maps"
	"regexp"
	"slices"
	"strings"
)

// validate is the collector's own; factories.go sets it, because it has moved between releases.
var validate func(any) error

// need is something that a component does not start without, in its own words.
type need struct {
	AnyOf     []string `json:"anyOf"` // settings of which one is enough, keys joined by ::
	Complaint string   `json:"complaint"`
}

// Most needs of one component, and how deep below it they are looked for.
const (
	maxNeeds = 5
	maxDepth = 3
)

// ofMachine tells complaints about the machine where the description is made, or how it runs.
var ofMachine = regexp.MustCompile(`no such file|directory|environment|hostname|KUBERNETES|kubeconfig|feature gate`)

// needsOf validates a configuration without settings, and looks for those that end its complaints,
// one after the other.
func needsOf(t trial, config *field) []need {
	var needs []need
	settings := map[string]any{}
	for range maxNeeds {
		complaints := t.complaints(settings)
		if len(complaints) == 0 || ofMachine.MatchString(complaints[0]) {
			break
		}
		anyOf, next := t.remedies(config, settings, complaints[0])
		if len(anyOf) == 0 {
			break
		}
		needs = append(needs, need{anyOf, complaints[0]})
		settings = next
	}
	return needs
}

// remedies are the settings with which a complaint is not heard any more, and the settings with the
// one of them that leaves the fewest others. When some leave none, those that do only hid the
// complaint behind another one, and do not count.
func (t trial) remedies(config *field, settings map[string]any, complaint string) ([]string, map[string]any) {
	left := map[string]int{}
	var best map[string]any
	fewest := -1
	for _, each := range candidates(config, maxDepth) {
		tried := merged(settings, each.settings)
		if _, err := t.decode(tried); err != nil {
			continue
		}
		complaints := t.complaints(tried)
		if slices.Contains(complaints, complaint) {
			continue
		}
		if before, known := left[each.path]; !known || len(complaints) < before {
			left[each.path] = len(complaints)
		}
		if fewest < 0 || len(complaints) < fewest {
			best, fewest = tried, len(complaints)
		}
	}
	var anyOf []string
	for _, path := range slices.Sorted(maps.Keys(left)) {
		if (fewest > 0 || left[path] == 0) && !coveredBy(anyOf, path) {
			anyOf = append(anyOf, path)
		}
	}
	return anyOf, best
}

// complaints are what validation says, one by one.
func (t trial) complaints(settings map[string]any) []string {
	config, err := t.decode(settings)
	if err != nil {
		return nil
	}
	return lines(validate(config))
}

func lines(err error) []string {
	if err == nil {
		return nil
	}
	var joined interface{ Unwrap() []error }
	if errors.As(err, &joined) {
		var all []string
		for _, each := range joined.Unwrap() {
			all = append(all, lines(each)...)
		}
		return all
	}
	return strings.Split(strings.TrimSpace(err.Error()), "\n")
}

type candidate struct {
	path     string
	settings map[string]any
}

// candidates are single settings with plausible values, those nearest to the component first.
func candidates(f *field, depth int) []candidate {
	var found, below []candidate
	for _, key := range slices.Sorted(maps.Keys(f.Fields)) {
		each := f.Fields[key]
		for _, value := range plausible(each) {
			found = append(found, candidate{key, map[string]any{key: value}})
		}
		if depth > 1 {
			for _, inner := range candidates(each, depth-1) {
				below = append(below, candidate{key + "::" + inner.path, map[string]any{key: inner.settings}})
			}
		}
	}
	return append(found, below...)
}

func plausible(f *field) []any {
	switch f.Type {
	case "bool":
		return []any{true, false}
	case "int", "uint", "float":
		return []any{1, 100}
	case "duration":
		return []any{"1s"}
	case "string":
		return []any{"x", "localhost:4317", "http://localhost:4318"}
	case "list":
		return []any{[]any{"x"}, []any{map[string]any{}}}
	case "map", "any":
		return []any{map[string]any{"a": "x"}}
	default:
		return []any{map[string]any{}}
	}
}

// merged puts one setting beside others without changing them.
func merged(settings, more map[string]any) map[string]any {
	result := maps.Clone(settings)
	for key, value := range more {
		inner, isMap := value.(map[string]any)
		before, wasMap := result[key].(map[string]any)
		if isMap && wasMap {
			value = merged(before, inner)
		}
		result[key] = value
	}
	return result
}

// coveredBy tells whether a setting or the part that it is in is there already.
func coveredBy(paths []string, path string) bool {
	for _, each := range paths {
		if path == each || strings.HasPrefix(path, each+"::") {
			return true
		}
	}
	return false
}
