package meaning

// Nature is what holds for everybody in a role. Its zero value allows anybody.
type Nature struct {
	Female, Male bool
	// Adult says that the person is at least 18.
	Adult bool
	// Parent bounds by how many years the person is older than the child, or else than the person concerned. It is
	// wide: it finds a mistyped year, and no unusual family.
	Parent Years
	// Others are the roles that the same person cannot have. Either of two roles may name the other.
	Others []Role
}

// Years are from Least to Most. Either is 0 for no bound.
type Years struct{ Least, Most int }

// Allow tells whether a number of years is within the bounds.
func (y Years) Allow(n int) bool {
	return (y.Least == 0 || y.Least <= n) && (y.Most == 0 || n <= y.Most)
}

// Nature returns that of the role.
func (r Role) Nature() Nature {
	children := []Role{Child, Person}
	switch r {
	case Mother:
		return Nature{Female: true, Parent: Years{12, 60}, Others: append(children, Father)}
	case Father:
		return Nature{Male: true, Parent: Years{Least: 12}, Others: children}
	case "parent":
		return Nature{Parent: Years{Least: 12}, Others: children}
	case "adopter":
		return Nature{Adult: true, Others: []Role{Child}}
	case Wife:
		return Nature{Female: true, Others: []Role{Husband}}
	case Husband:
		return Nature{Male: true}
	case "spouse", "partner":
		return Nature{Others: []Role{Person}}
	case "guardian":
		return Nature{Adult: true, Others: []Role{"ward"}}
	case "representative":
		return Nature{Adult: true}
	}
	return Nature{}
}
