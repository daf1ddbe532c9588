package escrow

import (
	"bytes"
	"crypto/sha256"
	"encoding/base32"
	"errors"
	"fmt"
	"strings"

	"motcua/crypto/digest"
	"motcua/crypto/encrypt"
)

// Share is one official's part of the key.
type Share struct {
	Format    uint8   // 2, or 1 if release 0.1 made it
	Key       [8]byte // the first bytes of the ID of the key that seals
	Shares    uint8   // that there are
	Threshold uint8   // that open together
	X         uint8   // the number of this one, from 1
	Y         []byte
}

// ErrShare is wrapped by errors about shares: mistyped, of different keys, or too few.
var ErrShare = errors.New("share does not fit")

// ErrFew is wrapped by the error about shares that fit each other and are too few.
var ErrFew = errors.New("bring more officials")

// A share in writing is version ‖ key ‖ shares ‖ threshold ‖ x ‖ y ‖ checksum, in letters and digits that are not
// taken for one another.
const (
	shareVersion = 2
	shareHead    = 1 + 8 + 3
	shareCheck   = 4
	secretSize   = 32
	shareSize    = shareHead + secretSize + shareCheck
	groupSize    = 5 // characters between hyphens
	alphabet     = "0123456789ABCDEFGHJKMNPQRSTVWXYZ"
)

var letters = base32.NewEncoding(alphabet).WithPadding(base32.NoPadding)

// misread maps characters to what they are taken for, and drops those between groups.
var misread = strings.NewReplacer("O", "0", "I", "1", "L", "1", "-", "", ".", "", " ", "", "\t", "",
	"\r", "", "\n", "")

func clean(text string) string { return misread.Replace(strings.ToUpper(text)) }

// String is the share in one line, as it is in files and in QR codes. See Lines for paper.
func (s Share) String() string { return hyphened(s.letters(), groupSize) }

func (s Share) letters() string {
	b := append([]byte{s.Format}, s.Key[:]...)
	b = append(append(b, s.Shares, s.Threshold, s.X), s.Y...)
	sum := sha256.Sum256(b)
	return letters.EncodeToString(append(b, sum[:shareCheck]...))
}

// hyphened parts letters into groups.
func hyphened(s string, size int) string {
	var groups []string
	for ; len(s) > size; s = s[size:] {
		groups = append(groups, s[:size])
	}
	return strings.Join(append(groups, s), "-")
}

// ParseShare reads what String or Lines write, as a person types it: case, spaces and hyphens do not matter, nor O for
// 0, I or L for 1. Lines that begin with # are passed over.
func ParseShare(text string) (Share, error) {
	var lines []string
	for line := range strings.Lines(text) {
		if line = clean(line); line != "" && line[0] != '#' {
			lines = append(lines, line)
		}
	}
	code := strings.Join(lines, "")
	if len(code) != letters.EncodedLen(shareSize) && ofPaper(lines) {
		var err error
		if code, err = fromPaper(lines); err != nil {
			return Share{}, fmt.Errorf("%w: %w; compare with the paper", ErrShare, err)
		}
	}
	return parseLetters(code)
}

func parseLetters(code string) (Share, error) {
	b, err := letters.DecodeString(code)
	if err != nil || len(b) == 0 {
		return Share{}, fmt.Errorf("%w: it is empty, or has a character that shares do not use", ErrShare)
	}
	if (b[0] == 0 || b[0] > shareVersion) && len(b) == shareSize {
		return Share{}, fmt.Errorf("%w: it is of format %d, this version reads up to %d; upgrade", ErrShare,
			b[0], shareVersion)
	}
	sum := sha256.Sum256(b[:max(0, len(b)-shareCheck)])
	if len(b) != shareSize || !bytes.Equal(sum[:shareCheck], b[len(b)-shareCheck:]) {
		return Share{}, fmt.Errorf("%w: it is mistyped; compare it with the paper", ErrShare)
	}
	s := Share{
		Format: b[0], Key: [8]byte(b[1:9]), Shares: b[9], Threshold: b[10],
		X: b[11], Y: b[shareHead : shareHead+secretSize],
	}
	if s.X == 0 || s.X > s.Shares || s.Threshold < 2 || s.Threshold > s.Shares {
		return Share{}, fmt.Errorf("%w: number %d of %d, of which %d open", ErrShare, s.X, s.Shares, s.Threshold)
	}
	return s, nil
}

// generate makes a key and its shares.
func generate(n, k int) (*encrypt.PublicKey, []Share, error) {
	secret, ys, err := deal(n, k)
	if err != nil {
		return nil, nil, err
	}
	private, err := encrypt.ParsePrivateKey(secret)
	defer clear(secret)
	if err != nil {
		return nil, nil, err
	}
	out := make([]Share, n)
	for i, y := range ys {
		out[i] = Share{
			Format: shareVersion, Key: short(private.Public().ID()), Shares: uint8(n), Threshold: uint8(k),
			X: uint8(i + 1), Y: y,
		}
	}
	return private.Public(), out, nil
}

func short(d digest.Digest) [8]byte { return [8]byte(d[:8]) }

// Combine gives the key back. A share given twice counts once.
func Combine(shares []Share) (*encrypt.PrivateKey, error) {
	var xs []byte
	var ys [][]byte
	for _, s := range shares {
		if first := shares[0]; s.Key != first.Key || s.Threshold != first.Threshold || s.Shares != first.Shares {
			return nil, fmt.Errorf("%w: number %d is of the key %x, number %d of %x", ErrShare, s.X, s.Key, first.X, first.Key)
		}
		if i := bytes.IndexByte(xs, s.X); i >= 0 {
			if !bytes.Equal(ys[i], s.Y) {
				return nil, fmt.Errorf("%w: two different shares have the number %d", ErrShare, s.X)
			}
			continue
		}
		xs, ys = append(xs, s.X), append(ys, s.Y)
	}
	if len(xs) == 0 || len(xs) < int(shares[0].Threshold) {
		return nil, fmt.Errorf("%w: %d different ones are here; %w", ErrShare, len(xs), ErrFew)
	}
	secret, err := combine(shares[0].Format, xs, ys)
	if err != nil {
		return nil, err
	}
	private, err := encrypt.ParsePrivateKey(secret)
	if err != nil {
		return nil, err
	}
	if short(private.Public().ID()) != shares[0].Key {
		return nil, fmt.Errorf(
			"%w: together they do not make the key %x: one of them was altered; try other officials", ErrShare, shares[0].Key)
	}
	return private, nil
}
