package edition

import "motcua/directory"

// Revived compares the nodes of an edition that a recovery has lost with the present ones. It returns the present keys
// that are trusted although they were revoked, with the time and the reason of that revocation. A key counts too if a
// revoked one has put it in its own place since.
func Revived(lost, present []directory.Node) (out []directory.Node) {
	before := map[string]directory.Node{}
	for _, n := range lost {
		before[string(n.Identity.Sign)] = n
	}
	type machine struct {
		office   directory.OfficeCode
		enrolled int64
	}
	rotated := map[machine]directory.Node{}
	for _, n := range present {
		if was := before[string(n.Identity.Sign)]; was.Revoked != 0 && n.Retired > was.Revoked {
			rotated[machine{n.Office, n.Enrolled}] = was
		}
	}
	for _, n := range present {
		was, known := before[string(n.Identity.Sign)]
		if !known {
			was = rotated[machine{n.Office, n.Enrolled}]
		}
		if n.Revoked == 0 && was.Revoked != 0 {
			n.Revoked = was.Revoked
			n.Reason = was.Reason
			out = append(out, n)
		}
	}
	return out
}

// VersionFloor is the highest number that a version of a procedure can have had before the recovery of an epoch, 0 for
// no recovery. Later versions count on from it. That epoch grows by one a second, and no procedure changes every
// minute.
func VersionFloor(recovered uint64) uint32 {
	const lead, epochsAMinute = 1000, 60
	if recovered == 0 {
		return 0
	}
	return lead + uint32(recovered/epochsAMinute)
}
