package summary

import "motcua/directory"

// Share counts procedures by how much of them is done online. The province's plan is to have all of them whole.
type Share struct {
	Procedures int `json:"procedures"`
	Whole      int `json:"whole"`
	Partly     int `json:"partly"`
	Unknown    int `json:"unknown"` // no card says
	// Why counts those that are partly online by their reason.
	Why map[Why]int `json:"why"`
}

// Share counts some procedures by their cards. A listed entry counts if it is among them, by code and name.
func (b Book) Share(procedures []directory.Procedure) Share {
	s := Share{Procedures: len(procedures), Why: map[Why]int{}}
	for _, p := range procedures {
		switch c := b.Of(p); c.Online {
		case Whole:
			s.Whole++
		case Partly:
			s.Partly++
			s.Why[c.Why]++
		default:
			s.Unknown++
		}
	}
	return s
}
