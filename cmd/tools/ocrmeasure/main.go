//go:build unix

// Measure tells how well printed papers are read. It takes each page straight and as a phone would, reads it as a node
// does, and counts the values that are proposed rightly, wrongly and not at all.
//
//	go run ./cmd/tools/ocrmeasure -papers FOLDER
//	go run ./cmd/tools/ocrmeasure -made-up 12 -seed 2
//
// The folder has pictures of pages, and labels.csv with the columns file, kind, number, date, issuer, names and
// identities. An empty label says that the page has no such value, "~" that it is handwritten, and "?" that it is not
// judged. Semicolons part names and identity numbers. A page that begins no paper has the kind "+".
//
// The folder testdata has model-labelled pages of public repositories, each with its repository and Git blob, but not
// the pictures. Copy held-out.csv into a folder as labels.csv, and make each picture there:
//
//	git -C CLONE cat-file blob BLOB | pdftoppm -f 1 -l 1 -scale-to 2339 -jpeg -jpegopt quality=85 -singlefile - NAME
//
// The pages were split by a hash before any was seen. The rules were made on building.csv; change none for a held-out
// page. The aims for numbers and dates are at least 90 % right, at most 2 % wrong, and nothing from handwriting. The
// 48 held-out values are too few to prove them, and 28 are of one department.
//
// The phone is simulated: up to 5° of skew, perspective, uneven light, a shadow, blur, noise and JPEG. Pages are flat.
// The made-up certificates have the layouts and font on which the rules were made, so they say little of real ones.
package main

import (
	"context"
	"encoding/csv"
	"errors"
	"flag"
	"fmt"
	"hash/crc32"
	"image"
	"math/rand/v2"
	"os"
	"path/filepath"

	"motcua/node/document/ocr"
	"motcua/node/document/scan"
)

// sample is a page with its labels, in the order of the columns.
type sample struct {
	name    string
	picture []byte
	labels  []string
}

func main() {
	folder := flag.String("papers", "", "`folder` with pages and labels.csv")
	madeUp := flag.Int("made-up", 0, "measure so many made-up certificates")
	seed := flag.Uint64("seed", 1, "of the photos and the made-up certificates")
	cache := flag.String("cache", "", "`folder` that keeps recognised words and their times for the next run")
	verbose := flag.Bool("v", false, "name each value that is not right")
	flag.Parse()
	if err := run(*folder, *madeUp, *seed, *cache, *verbose); err != nil {
		fmt.Fprintln(os.Stderr, "measure:", err)
		os.Exit(1)
	}
}

func run(folder string, madeUp int, seed uint64, cache string, verbose bool) error {
	ctx := context.Background()
	tesseract, err := ocr.Find(ctx)
	if err != nil {
		return err
	}
	samples, err := load(folder)
	if samples = append(samples, certificates(madeUp, seed)...); err != nil || len(samples) == 0 {
		return errors.Join(err, errors.New("no page to measure: see -help"))
	}
	for _, way := range []string{"straight", "phone"} {
		total := tally{verbose: verbose}
		for _, s := range samples {
			if way == "phone" {
				page, err := decode(s.picture)
				if err != nil {
					return fmt.Errorf("%s: %w", s.name, err)
				}
				s.picture = photograph(page, rand.New(rand.NewPCG(seed, uint64(crc32.ChecksumIEEE([]byte(s.name))))))
			}
			engine := &timedEngine{Engine: tesseract, cache: cache}
			r, seconds, err := engine.read(ctx, s.picture)
			if err != nil {
				return fmt.Errorf("%s: %w", s.name, err)
			}
			total.add(s, r.Summary, seconds)
		}
		total.print(way)
	}
	return nil
}

func load(folder string) (out []sample, err error) {
	if folder == "" {
		return nil, nil
	}
	f, err := os.Open(filepath.Join(folder, "labels.csv"))
	if err != nil {
		return nil, err
	}
	defer f.Close()
	rows, err := csv.NewReader(f).ReadAll()
	if err != nil || len(rows) == 0 || len(rows[0]) <= len(columns()) {
		return nil, errors.Join(err, errors.New("labels.csv must have a heading, and seven columns or more"))
	}
	for _, row := range rows[1:] {
		picture, err := os.ReadFile(filepath.Join(folder, row[0]))
		if err != nil {
			return nil, err
		}
		out = append(out, sample{row[0], picture, row[1:]})
	}
	return out, nil
}

func decode(file []byte) (*image.Gray, error) {
	doc, err := scan.Open(file)
	if err != nil {
		return nil, err
	}
	m, err := doc.Beneath(0, 0, ocr.Side)
	if err != nil {
		return nil, err
	}
	return ocr.Grey(m), nil
}
