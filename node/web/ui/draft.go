package ui

// Draft names the filing that a page is part of. Reply is the code of the dossier that it completes, "" for a new one.
type Draft struct {
	ID, Procedure, Office, Reply string
	Code                         string // the submission code
	Corrects                     bool   // nobody has asked for the reply
	FromCheck                    bool   // the page returns to the check

	For   string // the person concerned, if that is another
	Offer bool   // the offices hold something that the page asks for
}

// Asked tells that the draft answers a request of the office.
func (d Draft) Asked() bool { return d.Reply != "" && !d.Corrects }

// Task is one part of a filing; URL is "" while it cannot be begun.
type Task struct {
	Name, URL string
	Tag       Tag
}

// Slot is one paper asked for, with what is there already. Its problems are named by ID.
type Slot struct {
	ID, Name, Count, Note, Error string
	Optional                     bool
	OnPaper                      bool // a counter has received it
	Served                       bool // the work was done at the counter, so it cannot be missing
	Typed                        bool // it is the form, and its answers were entered
	Shown                        bool // it is only shown, and so not missing
	Unsorted                     bool // it may be among the other documents
	Files                        []Download

	Closed   bool // it takes no more files
	FormFile Link // the prescribed form
}
