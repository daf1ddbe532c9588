package cli

// Groups are the headings of the overview, with the first words of the commands under each. The overview explains
// those of the first group, and only names the others.
var Groups = []Group{
	{"Everyday commands", []Topic{
		{"setup", "make a real province on this machine, or change its settings"},
		{"join", "add this machine to a province, with a token"},
		{"doctor", "find out what is wrong with this machine, and what to do"},
		{"restore", "bring back what is lost, step by step"},
		{"province", "see how all offices are, and who has done what"},
		{"account", "make accounts, give roles, restore access"},
		{"catalogue", "import, check and publish procedures"},
		{"records", "see what is due for the archive, or for destruction"},
		{"verify", "check evidence, a signed PDF or a printed sheet, with no network"},
		{"demo", "run a small province. Take the tour: motcua demo --tour"},
	}},
	{"Run an office", []Topic{
		{"node", "enrol, run, set up, check and restore the node of an office"},
		{"host", "run many offices on one server"},
		{"bundle", "carry transfers on a USB drive, for offices that are offline"},
	}},
	{"Run the province", []Topic{
		{"directory", "found, run, back up and recover the directory's servers"},
		{"settings", "set things once for all offices"},
		{"release", "sign a version, and have the offices take it"},
		{"relay", "see the transfers that wait for unreachable offices"},
		{"front", "serve the province's one address"},
		{"engineer", "run these commands from your own machine"},
	}},
	{"Keep the province's data", []Topic{
		{"office", "list, open, rename, merge and close offices; issue their tokens"},
		{"reform", "change many offices on one day"},
		{"calendar", "publish working days and holidays"},
		{"proposal", "approve or return what a colleague wants to publish"},
		{"movein", "migrate offices, accounts and dossiers from the previous system"},
	}},
	{"Keys and backups", []Topic{
		{"key", "list, rotate and revoke the keys of nodes"},
		{"guardian", "manage the backup targets, which store the offices' backups"},
		{"recovery", "make and use the province's key for backups"},
		{"breach", "list the persons whom an account, key or machine could see"},
	}},
	{"Integrate and measure", []Topic{
		{"events", "receive a node's events, and check their proofs"},
		{"mock", "stand in for outside systems"},
		{"bench", "measure this machine"},
	}},
	{"This program", []Topic{
		{"completion", "print the completion script for bash, zsh or fish"},
		{"manual", "print the reference, or write man pages"},
		{"version", "print what this program was built from; also --version"},
	}},
}
