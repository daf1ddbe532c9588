package health

import "slices"

// Where names the places that have a trouble, for a screen. A host that is down stands for its offices, and so does a
// backup target that fails. The caller says how the directory and an office are called.
func (p Province) Where(r Rule, directory string, office func(Office) string) (names []string) {
	same := func(other Rule) bool { return other.Name == r.Name }
	switch {
	case r.Name == "HostDown":
		return slices.Clone(p.Directory.HostsDown)
	case r.Name == "StoreDown":
		return slices.Clone(p.Directory.StoresDown)
	case r.Name == "ServerAway" && len(p.Directory.ServersAway) > 0 && slices.ContainsFunc(p.Directory.Troubles, same):
		return slices.Clone(p.Directory.ServersAway)
	case slices.ContainsFunc(p.Directory.Troubles, same):
		return []string{directory}
	}
	for _, o := range p.Offices {
		switch {
		case !slices.ContainsFunc(o.Troubles, same):
		case r.Name == "OfficeAway" && slices.Contains(p.Directory.HostsDown, o.Host):
		case r.Name != "BackupFails":
			names = append(names, office(o))
		case !slices.Contains(names, o.FailingTarget()):
			names = append(names, o.FailingTarget())
		}
	}
	return names
}

// FailingTarget names the backup target at which a reachable node fails, "" for none.
func (s Sighting) FailingTarget() string {
	if !s.Up || !s.BackupFails || s.Backup == nil {
		return ""
	}
	return s.Backup.Guardian
}
