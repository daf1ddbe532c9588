package incharge

import (
	"motcua/directory"
	"motcua/node/dossier"
)

// OwnCounter tells whether a counter is an office's own, so that the time limit starts there. An office with the level
// of the one above it, such as the provincial centre, is the counter of that one and of its departments. Those have no
// territory.
func OwnCounter(
	counter, office directory.OfficeCode, on directory.Date, find func(directory.OfficeCode) (directory.Office, bool),
) bool {
	centre, _ := find(counter)
	above, ok := find(centre.ParentOn(on))
	if !ok || above.Level != centre.Level {
		return false
	}

	o, _ := find(office)
	return office == above.Code || o.Unit == "" && directory.Beneath(office, above.Code, on, find)
}

// WorksOn tells whether a chain is where the office in charge apologises and adds documents. It is the root,
// unless the counter has sent the dossier to that office's node.
func WorksOn(root, chain dossier.State) bool {
	if chain.IsChild {
		return chain.Asker == root.Chain && Holds(root, chain)
	}
	_, away := root.Open()
	return !away || Holds(root, chain)
}
