package testenv

import (
	"flag"
	"fmt"
	"iter"
	"math/rand/v2"
	"os"
	"strconv"
	"sync"
	"testing"

	"pgregory.net/rapid"
)

// Long tells whether tests run at their full size, as MOTCUA_LONG asks.
func Long() bool { return os.Getenv("MOTCUA_LONG") != "" }

// Seed is the first seed of every random test: 0, or what MOTCUA_SEED says.
func Seed() uint64 { return number("MOTCUA_SEED", 0) }

// Rand returns a generator that depends on [Seed] and the stream alone. Each goroutine needs its own.
func Rand(stream uint64) *rand.Rand { return rand.New(rand.NewPCG(Seed(), stream)) }

// Seeds yields n seeds, beginning with [Seed]. MOTCUA_SEEDS sets another n.
func Seeds(n uint64) iter.Seq[uint64] { return seedsFrom(Seed(), n) }

// MoreSeeds yields the n seeds after [Seed], for a storm whose first seed is in the quick tests.
func MoreSeeds(n uint64) iter.Seq[uint64] { return seedsFrom(Seed()+1, n) }

func seedsFrom(first, n uint64) iter.Seq[uint64] {
	return func(yield func(uint64) bool) {
		for i := range number("MOTCUA_SEEDS", n) {
			if !yield(first + i) {
				return
			}
		}
	}
}

// Property is rapid.Check with cases that follow from [Seed]. The flag -rapid.seed still overrides that.
func Property(t *testing.T, holds func(*rapid.T)) {
	t.Helper()
	must(t, seedRapid())
	rapid.Check(t, holds)
}

var seedRapid = sync.OnceValue(func() error {
	seed := flag.Lookup("rapid.seed").Value
	if seed.String() != "0" {
		return nil
	}
	return seed.Set(fmt.Sprint(Seed() + 1)) // for 0, rapid draws a seed
})

func number(variable string, usual uint64) uint64 {
	text := os.Getenv(variable)
	if text == "" {
		return usual
	}
	n, err := strconv.ParseUint(text, 10, 62)
	if err != nil {
		panic(fmt.Sprintf("testenv: %s: %v", variable, err))
	}
	return n
}
