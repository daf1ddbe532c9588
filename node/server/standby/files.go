package standby

import (
	"errors"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

// The names in a data folder that this package knows.
const (
	primaryFile   = "standby.json"
	ownFolder     = "standby"
	storeFolder   = "store"
	blobFolder    = "blobs"
	enrolmentFile = "enrolment"
	lockFile      = "LOCK"
)

// Every file of a data folder travels, also one that a later version adds, unless it is named here.
var (
	// byOtherWays are fetched row by row, and paper by paper.
	byOtherWays = []string{storeFolder, blobFolder}
	// ofTheMachine stay: its programs, its scratch, its clock, and what a start makes again.
	ofTheMachine = []string{
		primaryFile, ownFolder, "update", "drill", "restore", "backup/segment", "spool/in", "clock.json", "log",
		"lost+found", "identity.pem.spare", "enrolment.spare", "backup/move/segment", "backup/replay", "backup/ahead",
	}
	// seldom are large, and hold what belongs to others. They are looked through once in seldomEvery.
	seldom = []string{"guardian", "relay", "formfiles"}
)

// Years of another office's papers take longer to list. Then the pause is seldomRest times as long as the listing.
const seldomEvery, seldomRest = time.Minute, 100

func isUnder(name string, folders []string) bool {
	return slices.ContainsFunc(folders, func(f string) bool { return name == f || strings.HasPrefix(name, f+"/") })
}

// travels tells whether a file or folder is copied as it is. The name has slashes.
func travels(name string) bool {
	return filepath.IsLocal(name) && path.Clean(name) == name && path.Base(name) != lockFile &&
		!isUnder(name, byOtherWays) && !isUnder(name, ofTheMachine)
}

// file is an entry of a list.
type file struct {
	Name     string `cbor:"1,keyasint"`
	Size     int64  `cbor:"2,keyasint,omitempty"`
	Modified int64  `cbor:"3,keyasint,omitempty"` // Unix microseconds
	Gone     bool   `cbor:"4,keyasint,omitempty"`
	// Fresh marks a file that may change again without getting another time. It is fetched in any case.
	Fresh bool `cbor:"5,keyasint,omitempty"`
}

// freshTime is more than the steps in which file systems count time.
const freshTime = 2 * time.Second

// list returns the files of a folder that travel, by name.
func list(dir string, thorough bool) (map[string]file, error) {
	all := map[string]file{}
	return all, fs.WalkDir(os.DirFS(dir), ".", func(name string, e fs.DirEntry, err error) error {
		if name == "." {
			return err
		}
		if !travels(name) || !thorough && isUnder(name, seldom) {
			if e.IsDir() {
				return fs.SkipDir
			}
			return nil
		}
		var info fs.FileInfo
		if err == nil {
			info, err = os.Stat(filepath.Join(dir, name)) // a link to a file travels as that file
		}
		switch {
		case errors.Is(err, fs.ErrNotExist):
			return nil
		case err != nil:
			return err
		case info.IsDir() && !e.IsDir():
			return errors.New(name + " in the data folder is a link to a folder; put that folder in its place")
		case info.Mode().IsRegular():
			at := info.ModTime()
			all[name] = file{
				Name: name, Size: info.Size(), Modified: at.UnixMicro(), Fresh: time.Since(at).Abs() < freshTime,
			}
		}
		return nil
	})
}

// changes returns what differs between a list and the one before, and brings that one up to date.
func changes(before, now map[string]file, thorough bool) (out []file) {
	for name, f := range now {
		if old, ok := before[name]; !ok || old != f || f.Fresh {
			out, before[name] = append(out, f), f
		}
	}
	for name := range before {
		if _, ok := now[name]; !ok && (thorough || !isUnder(name, seldom)) {
			out = append(out, file{Name: name, Gone: true})
			delete(before, name)
		}
	}
	return out
}

func exists(path string) bool {
	_, err := os.Lstat(path)
	return !errors.Is(err, fs.ErrNotExist)
}
