package standby

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"motcua/replication/storage/disk"
)

// Wipe deletes a data folder that its office has left, or a follower's. It refuses any other. With force it also
// deletes one whose new machine has not confirmed the move, and a follower's whole copy, which may be the only one.
// After a crash it can be repeated.
func Wipe(dir string, force bool) error {
	last, err := mayWipe(dir, force)
	if err != nil {
		return err
	}
	lock, err := disk.Lock(dir)
	if errors.Is(err, disk.ErrInUse) {
		return errors.New("its node still runs; stop it first")
	}
	if err != nil {
		return err
	}
	defer lock.Close()
	if _, err := mayWipe(dir, force); err != nil { // it may have changed before the lock
		return err
	}
	entries, err := os.ReadDir(dir)
	doomed := []string{enrolmentFile + ".spare", enrolmentFile, CopyIn(""), filepath.Join(ownFolder, nextFolder)}
	for _, e := range entries {
		if !slices.Contains([]string{last, lockFile, "lost+found"}, e.Name()) {
			doomed = append(doomed, e.Name())
		}
	}
	for _, name := range append(doomed, last) { // what allows the wiping goes last
		if err == nil {
			err = errors.Join(os.RemoveAll(filepath.Join(dir, name)), disk.SyncDir(dir))
		}
	}
	if err != nil {
		return err
	}
	lock.Close()
	err = os.Remove(filepath.Join(dir, lockFile))
	_ = os.Remove(dir) // it may be a mount point
	return err
}

// mayWipe returns the entry of the folder that shows that it may go.
func mayWipe(dir string, force bool) (string, error) {
	if IsFollower(dir) {
		var st followerState
		if err := stateFileIn(dir).Load(&st); err != nil {
			return "", err
		}
		if st.Phase != following {
			return "", errors.New("it is taking the office over, and may hold its only copy; start its node to finish that")
		}
		if !st.Until.IsZero() && !force { // the old machine may be lost, or have recorded that the office has left
			return "", fmt.Errorf("it may hold the only copy of office %s. If the office works on another machine, "+
				"add --force. If not, keep this folder: finish the move, or take the office over", st.Office)
		}
		return ownFolder, nil
	}
	var st primaryState
	switch err := primaryFileIn(dir).Load(&st); {
	case err != nil:
		return "", err
	case st.Left.IsZero():
		return "", errors.New("it is neither a standby's folder nor one that an office has left, so nothing is deleted")
	case !st.Told && !force:
		return "", fmt.Errorf("the machine at %s has not confirmed the move; start this node and finish the move "+
			"there, or add --force if the office works there already", st.Addr)
	}
	return primaryFile, nil
}
