#ifndef CSTREAMS_H
#define CSTREAMS_H

/*
 * Looks after the three streams that a program is started with, by itself: nobody has to call it.
 *
 * Where the caller has closed one, the next file to be opened would get its number, and what is printed
 * would go there: into a cluster's journal, or to an engine. So its place is taken before anything else
 * runs, by a file that refuses what is written as a closed one does.
 *
 * At the end, output that has not arrived, on a full disk say, makes a failure of the program.
 */

#endif
