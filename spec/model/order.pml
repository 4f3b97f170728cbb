/* Order: which messages of a side the application gets, and when, ORDER-1, written from spec/routing.md. Messages and
 * acknowledgements overtake each other, are lost, and arrive again when they are sent again.
 *
 * spin -a order.pml && gcc -o pan pan.c && ./pan -a -f -N PROPERTY
 * With -DLISTED (for spin) each arrival is printed as it is explored: the number that is due and what is there beside it, the
 * message that arrives, the same after it, and what became of the message.
 */

#define MESSAGES 3

bool on_its_way[MESSAGES];
bool acknowledgement[MESSAGES];
bool acknowledged[MESSAGES];
bool here[MESSAGES];                                        /* in the queue of the target, or taken out of it */
byte due;                                                  /* the lowest number that the application has not got */
bool settled;                                               /* nothing is lost any more */

/* For the properties alone. */
byte times[MESSAGES];                                       /* how often the application got it */
bool overtaken;                                             /* it got one before an earlier one */

#ifdef LISTED
#define state_listed() \
    c_code { printf(" %d%d%d%d", now.due, now.here[0] && now.due <= 0, now.here[1] && now.due <= 1, \
                    now.here[2] && now.due <= 2); }
#define begin_listing(which) c_code { printf("step"); }; state_listed(); listed = which; c_code { printf(" arrive-%d", now.listed); }
#define verdict(word) state_listed(); c_code { printf(" " word "\n"); }
byte listed;
#else
#define begin_listing(which) skip
#define verdict(word) skip
#endif

/* "Exactly once" and "in the order they were sent": the application takes what is due as long as it is there. */
inline application_takes() {
    do
    :: due < MESSAGES && here[due] ->
        times[due]++;
        if
        :: due > 0 && times[due - 1] == 0 -> overtaken = true
        :: else -> skip
        fi;
        due++
    :: else -> break
    od
}

/* "A duplicate is acknowledged again but not delivered. A message that arrives out of order is acknowledged and held". */
inline arrives(which) {
    on_its_way[which] = false;
    begin_listing(which);
    if
    :: here[which] -> verdict("again")
    :: !here[which] && which > due -> here[which] = true; verdict("held")
    :: !here[which] && which == due -> here[which] = true; application_takes(); verdict("delivered")
    fi;
    if
    :: acknowledgement[which] = true
    :: !settled -> skip                                     /* lost */
    fi
}

proctype Message(byte which) {
    do
    :: atomic { !acknowledged[which] && !acknowledgement[which] && !on_its_way[which] ->
        if
        :: on_its_way[which] = true
        :: !settled -> skip                                 /* lost */
        fi }
    :: atomic { acknowledgement[which] -> acknowledgement[which] = false; acknowledged[which] = true }
    :: acknowledged[which] && !acknowledgement[which] -> break
    od
}

init {
    atomic { run Message(0); run Message(1); run Message(2) }
    do
    :: atomic { on_its_way[0] -> arrives(0) }
    :: atomic { on_its_way[1] -> arrives(1) }
    :: atomic { on_its_way[2] -> arrives(2) }
    :: atomic { !settled -> settled = true }
    od
}

ltl exactly_once { [] (times[0] <= 1 && times[1] <= 1 && times[2] <= 1) }

ltl in_order { [] !overtaken }

ltl what_is_acknowledged_is_there { [] ((!acknowledged[0] || here[0]) && (!acknowledged[1] || here[1]) && (!acknowledged[2] || here[2])) }

/* If in the end nothing is lost, the application gets all of them. */
ltl delivered_in_the_end { [] (settled -> <> (due == MESSAGES)) }
