package env

import (
	"motcua/directory"
	"motcua/node/dossier/localterms"
)

// AwaitRetired fails for a version of a procedure that has left the editions, until this node has fetched it.
func (r *Routes) AwaitRetired(code string, version uint32) error {
	if p, ok := r.Catalogue.Procedure(code, version); !ok && isRetired(&p) {
		return errRetired(&p)
	}
	return nil
}

// isRetired tells, of what the catalogue returns for a version that it lacks, whether the edition names that version.
func isRetired(lacking *directory.Procedure) bool {
	return lacking.Code != "" && !localterms.IsVersion(lacking.Version)
}

func errRetired(p *directory.Procedure) error {
	return directory.Errorf("find procedure", directory.NoLeader,
		"version %d of procedure %s is not on this node yet: connect the node, "+
			"or exchange a USB drive with another office", p.Version, p.Code)
}
