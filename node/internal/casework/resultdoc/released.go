package resultdoc

// NamesFields tells whether choosing the option asks for more. Programs reach it through proposal.Entry.
func (o Option) NamesFields() bool { return named().MatchString(o.Says[mainPart]) }
