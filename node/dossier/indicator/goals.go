package indicator

// Goals are what the province wants of an office, in percent; 0 for no goal.
type Goals struct {
	OnTime, Online, Shorter, Satisfied float64
	Electronic                         float64 // of interlinked dossiers
}
