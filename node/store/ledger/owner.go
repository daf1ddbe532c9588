package ledger

import (
	"fmt"

	"motcua/node/dossier"
)

// RoomOwner names a room as the holder of a sealed file that no chain has. The name bears the file's size, by which a
// damaged file is asked back from the backup. The room is the word with which the names of its tables begin.
func RoomOwner(room string, a dossier.Attachment) string {
	return fmt.Sprintf("room/%d/%s", a.Sealed, room)
}

// SealedSize is the size in a [RoomOwner], false for another owner.
func SealedSize(owner string) (size int64, ok bool) {
	_, err := fmt.Sscanf(owner, "room/%d/", &size)
	return size, err == nil
}
