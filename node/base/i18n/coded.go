package i18n

import "motcua/directory"

// Role names what somebody was who acted or looked: a role in an office, or the kind of an account without one. A role
// of a newer version is said to be another one.
func (l Lang) Role(r directory.Role) string {
	if r == "" {
		return ""
	}
	return l.coded("role.", string(r), "role.other")
}

// Refusal words the reason for which the receiver will never take a parcel, by its code.
func (l Lang) Refusal(code string) string {
	return l.coded("parcel.refused.", code, "parcel.refused.other")
}

// coded is the message of a code that another machine may have written; other stands for one that is not known here.
func (l Lang) coded(prefix, code, other string) string {
	s, err := l.Message(prefix + code)
	if err != nil {
		return l.T(other)
	}
	return s
}
