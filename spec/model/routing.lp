% Service Broker routing as an answer set program: the rules of ../routing.md and the readings of ../readings.md.
%
% One answer set is one way through the procedure: the granted choices and the readings that the way meets are its choices, so
% the answer sets are all the ways. It holds exactly one outcome(..) and, for each reading that is answered on the way otherwise
% than preferred, one deviates(..). By hand: clingo --project=show 0 routing.lp SCENARIO.lp
%
% Facts of a scenario (a member that is absent has no fact; in a route it is null):
%   forwarding                 is_message_forwarding_enabled is true
%   self(K)                    an address of the instance
%   pending(S)                 a service in pending_route_requests
%   msdb(D) enabled(D)         a database is msdb; its broker is enabled
%   guid(D,I) service(D,S)     its identifier; a service that it lists
%   route(R,D,S,I,A,M)         a row of its sys.routes: service name, identifier, address, mirror address
%   lifetime(R,T)              the instant at which the route expires
%   now(T) begun(T)            now; conversation_begun_at
%   origin(D)                  the message's origin_database; without it the message is incoming
%   by_target                  the message's sent_by is target
%   target(S) gives(I)         its to_service_name; its to_broker_instance
%   read(A)                    the valid address with which the target service name begins
%   fixed(Q,A)                 the reading Q is fixed to the answer A
% Symbols stand for values that are equal by routing.md, "Equality", and this is all that the translator decides: R and D are any
% symbols; S is a service name (the constant dynamic is the dynamic routing service's) and I an identifier, the same symbol for
% equal ones; T are integers in the order of the instants; an address is a(K,X), where K is local, transport, or the same symbol
% for equal network addresses, and X stands for its spelling, which no rule looks at.
%
% In the rules N is the round: 1, and 2 after LOOP-1. C is the choosing: 1, and 2 after going back by LOCATE-4.

#defined forwarding/0. #defined self/1. #defined pending/1. #defined msdb/1. #defined enabled/1.
#defined guid/2. #defined service/2. #defined route/6. #defined lifetime/2. #defined now/1. #defined begun/1.
#defined origin/1. #defined by_target/0. #defined target/1. #defined gives/1. #defined read/1. #defined fixed/2.

%%% READINGS: in the order of their table, with the preferred answer and the other one.
reading(1,  "expiry-instant",                      "expired",            "live").
reading(2,  "expired-route-existing-conversation", "ignored",            "kept").
reading(3,  "absent-service-outgoing",             "delay",              "drop").
reading(4,  "absent-service-incoming",             "drop",               "delay").
reading(5,  "no-match-incoming",                   "delay",              "drop").
reading(6,  "dynamic-routing-order",               "before-last-resort", "when-nothing-matches").
reading(7,  "pending-request-for",                 "target-service",     "any-service").
reading(8,  "pending-route-request",               "continue",           "delay").
reading(9,  "identifier-only-route",               "never",              "last-resort").
reading(10, "identical-routes",                    "all-members",        "one-representative").
reading(11, "only-route",                          "chosen",             "taken").
reading(12, "self-address",                        "address",            "address-or-mirror").
reading(13, "transport-self-address",              "outside",            "send").
reading(14, "identified-database-without-service", "not-found",          "deliver").
reading(15, "forwarding-inactive",                 "drop",               "delay").
reading(16, "route-identifier",                    "carried",            "not-carried").
reading(17, "mirrored-self-address",               "outside",            "send").

answer(Q,(A;B)) :- reading(_,Q,A,B).

% A reading is asked where a round meets it, and has one answer throughout: what round 1 has answered holds in round 2.
1 { says(1,Q,A) : answer(Q,A) } 1 :- meets(1,Q).
1 { says(2,Q,A) : answer(Q,A) } 1 :- meets(2,Q), not meets(1,Q).
says(2,Q,A) :- meets(2,Q), says(1,Q,A).

% An answer deviates unless it is the preferred one, which is the first, or the one that the reading is fixed to.
preferred(Q,A) :- fixed(Q,A).
preferred(Q,A) :- reading(_,Q,A,_), not fixed(Q,_).
deviates(O,Q,A) :- says(_,Q,A), not preferred(Q,A), reading(O,Q,_,_).

%%% TERMS
% The message is outgoing if it has a sending database, otherwise incoming; in round 2 it is incoming.
round(1).
round(2) :- loops.
outgoing(1) :- origin(_).
incoming(1) :- not origin(_).
incoming(2) :- round(2).

% The message has the conversation's identifier in every round. LOOP-1 can give it that of a route.
carries(N,I) :- round(N), gives(I).

% Whether a route is LOCAL, TRANSPORT or has which network address; its mirror address. For the route `supposed` see MATCH-6.
at(R,K) :- route(R,_,_,_,a(K,_),_).
at(supposed,local).
mirror(R,M) :- route(R,_,_,_,_,a(M,_)).
mirror(R,null) :- route(R,_,_,_,_,null).

%%% ROUTING PROCESS
% SCOPE-1: an outgoing message is routed with the table of its sending database (not reached if ENABLED-2 applies).
scope(N,D) :- outgoing(N), origin(D), enabled(D).

% SCOPE-2: an incoming message is routed with the table of msdb (not reached if ENABLED-3 or REPLY-1 applies).
% REPLY-2: so is a reply to which REPLY-1 does not apply.
scope(N,D) :- incoming(N), msdb(D), enabled(D), not reply(N).

% SCOPE-3: apart from the table, matching is the same for both: no rule below down to MATCH-6 asks for the direction.
row(N,R) :- scope(N,D), route(R,D,_,_,_,_).

% EXPIRY-1: a route whose lifetime has passed is as if not in the table. A lifetime that is over now is the reading expiry-instant.
expired(N,R) :- row(N,R), lifetime(R,T), now(M), T < M.
expired(N,R) :- row(N,R), lifetime(R,T), now(T), says(N,"expiry-instant","expired").
meets(N,"expiry-instant") :- row(N,R), lifetime(R,T), now(T).
removed(N,R) :- expired(N,R), not kept(N,R).
table(N,R) :- row(N,R), not removed(N,R).

% EXPIRY-1, expired-route-existing-conversation: a conversation that began while the route was live may keep it.
was_live(N,R) :- expired(N,R), lifetime(R,T), begun(B), B < T.
was_live(N,R) :- expired(N,R), lifetime(R,T), begun(T), says(N,"expiry-instant","live").
meets(N,"expiry-instant") :- row(N,R), lifetime(R,T), begun(T), now(M), T < M.
meets(N,"expired-route-existing-conversation") :- was_live(N,R).
kept(N,R) :- was_live(N,R), says(N,"expired-route-existing-conversation","kept").

% NAME-1: service names are equal byte by byte: they then have the same symbol.
% NULL-1: a NULL in a route matches anything, at the steps that say so: MATCH-2 and MATCH-5.

%%% A DISABLED BROKER
% ENABLED-1: a database whose broker is disabled has no services and no identifier.
has(D,S) :- service(D,S), enabled(D).
identified(D,I) :- guid(D,I), enabled(D).
offers(D) :- has(D,S), target(S).

% ENABLED-2: an outgoing message whose sending database has its broker disabled is delayed.
outcome(delay) :- outgoing(_), origin(D), not enabled(D).

% ENABLED-3: an incoming message is dropped while the broker of msdb is disabled.
outcome(drop) :- incoming(_), not msdb_enabled.
msdb_enabled :- msdb(D), enabled(D).

%%% REPLY MESSAGES FROM A TARGET SERVICE
% REPLY-1: an incoming message from a target, whose identifier some database has, goes to the LOCATE rules without matching.
reply(N) :- incoming(N), msdb_enabled, by_target, carries(N,I), identified(_,I).

%%% FINDING MATCHING ROUTES
% The steps are tried in order, and the first that finds routes ends matching; its routes are the matched ones.
% MATCH-4 stands before MATCH-5, or, by the reading dynamic-routing-order, after MATCH-6.
tried(N,1) :- scope(N,_).
tried(N,L) :- tried(N,K), follows(N,K,L), not ends(N,K).
ends(N,K) :- tried(N,K), finds(N,K,_).
matched(N,R) :- tried(N,K), finds(N,K,R).
follows(N,K,K+1) :- round(N), K = (1;2;5).
follows(N,3,4) :- round(N), not dynamic_last(N).
follows(N,4,5) :- round(N), not dynamic_last(N).
follows(N,6,7) :- round(N), not dynamic_last(N).
follows(N,3,5) :- dynamic_last(N).
follows(N,6,4) :- dynamic_last(N).
follows(N,4,7) :- dynamic_last(N).
meets(N,"dynamic-routing-order") :- tried(N,3), not ends(N,3), dynamic(N).
dynamic_last(N) :- says(N,"dynamic-routing-order","when-nothing-matches").

% MATCH-1: if the conversation gives an identifier: the routes that equal it in service name and identifier.
finds(N,1,R) :- table(N,R), route(R,_,S,I,_,_), target(S), carries(N,I).

% MATCH-2: the routes with the conversation's service name and no identifier.
finds(N,2,R) :- table(N,R), route(R,_,S,null,_,_), target(S).

% MATCH-3: if the conversation gives no identifier: the routes with its service name and one identifier, picked among theirs.
may_pick(N,3,I) :- tried(N,3), not carries(N,_), table(N,R), route(R,_,S,I,_,_), target(S), I != null.
finds(N,3,R) :- pick(N,3,I), table(N,R), route(R,_,S,I,_,_), target(S).
1 { pick(N,K,I) : may_pick(N,K,I) } 1 :- may_pick(N,K,_).

% MATCH-4: if the table has a route to the dynamic routing service and no request is pending, a route is requested.
dynamic(N) :- table(N,R), route(R,_,dynamic,_,_,_).
outcome(delay_with_request) :- tried(N,4), dynamic(N), not waits(N).
ends(N,4) :- tried(N,4), dynamic(N), not waits(N).

% MATCH-4: a request is pending if one for the target service is; pending-request-for: if one for any service is.
pending_for_target :- pending(S), target(S).
waits(N) :- tried(N,4), dynamic(N), pending_for_target.
meets(N,"pending-request-for") :- tried(N,4), dynamic(N), pending(_), not pending_for_target.
waits(N) :- says(N,"pending-request-for","any-service").

% MATCH-4, pending-route-request: while a request is pending the next step follows, or matching ends with a delay.
meets(N,"pending-route-request") :- waits(N).
outcome(delay) :- says(N,"pending-route-request","delay").
ends(N,4) :- says(N,"pending-route-request","delay").

% MATCH-5: the routes with neither service name nor identifier.
finds(N,5,R) :- table(N,R), route(R,_,null,null,_,_).

% MATCH-5, identifier-only-route: also those with only the conversation's identifier, or, if it gives none, with a picked one.
bare(N,I) :- tried(N,5), table(N,R), route(R,_,null,I,_,_), I != null, carries(N,I).
bare(N,I) :- tried(N,5), table(N,R), route(R,_,null,I,_,_), I != null, not carries(N,_).
meets(N,"identifier-only-route") :- bare(N,I).
may_pick(N,5,I) :- bare(N,I), says(N,"identifier-only-route","last-resort").
finds(N,5,R) :- pick(N,5,I), table(N,R), route(R,_,null,I,_,_).

% MATCH-6: if the conversation gives an identifier and some database has the service: a supposed LOCAL route.
finds(N,6,supposed) :- round(N), carries(N,_), offers(_).

% MATCH-7: when no step has matched, the conversation is delayed; no-match-incoming: an incoming message may be dropped.
outcome(delay) :- tried(N,7), outgoing(N).
meets(N,"no-match-incoming") :- tried(N,7), incoming(N).
outcome(delay) :- says(_,"no-match-incoming","delay").
outcome(drop) :- says(_,"no-match-incoming","drop").

%%% CHOOSING A ROUTE
% One route is chosen from the matched ones, and once more, without the LOCAL ones, when LOCATE-4 goes back.
choosing(N,1) :- matched(N,_).
choosing(N,2) :- goes_back(N).
left(N,1,R) :- matched(N,R).
left(N,2,R) :- goes_back(N), matched(N,R), not at(R,local).

% CHOOSE-0: routes equal in identifier, service name and address count as one; any member that fits a step may stand for it,
% so picking among distinct routes and then a member is picking among their members.
class(R,c(D,S,I,K)) :- route(R,D,S,I,a(K,_),_).

% CHOOSE-0, identical-routes: where the members differ in mirror address, one of them may stand for all before the steps begin.
mixed(N,E) :- matched(N,R), class(R,E), mirror(R,L), matched(N,Q), class(Q,E), mirror(Q,M), L < M.
meets(N,"identical-routes") :- mixed(N,_).
member(N,C,E,R) :- left(N,C,R), class(R,E), mixed(N,E), says(N,"identical-routes","one-representative").
1 { stands(N,C,E,R) : member(N,C,E,R) } 1 :- member(N,C,E,_).
hidden(N,C,R) :- member(N,C,E,R), not stands(N,C,E,R).
seen(N,C,R) :- left(N,C,R), not hidden(N,C,R).

% CHOOSE-1: a route that has a mirror address.
fits(N,C,1,R) :- seen(N,C,R), mirror(R,M), M != null.

% CHOOSE-2: if the instance has the service, a route with the address LOCAL.
fits(N,C,2,R) :- seen(N,C,R), at(R,local), offers(_).

% CHOOSE-3: a route with a network address.
fits(N,C,3,R) :- seen(N,C,R), at(R,K), K != local, K != transport.

% CHOOSE-4: a route with the address TRANSPORT.
fits(N,C,4,R) :- seen(N,C,R), at(R,transport).

% CHOOSE-1 to CHOOSE-4: the first of these steps that has a candidate chooses one of its candidates.
before(N,C,K) :- fits(N,C,J,_), K = J+1..5.
candidate(N,C,R) :- fits(N,C,K,R), not before(N,C,K).
1 { chosen(N,C,R) : candidate(N,C,R) } 1 :- candidate(N,C,_).

% CHOOSE-5: if no step has a candidate, an outgoing message is delayed and an incoming one dropped: the readings
% absent-service-outgoing and absent-service-incoming. LOCATE-4 and TRANSPORT-2 end here too.
absent(N) :- choosing(N,C), not before(N,C,5), not taken(N,C).
meets(N,"absent-service-outgoing") :- absent(N), outgoing(N).
meets(N,"absent-service-incoming") :- absent(N), incoming(N).
outcome(delay) :- says(_,("absent-service-outgoing";"absent-service-incoming"),"delay").
outcome(drop) :- says(_,("absent-service-outgoing";"absent-service-incoming"),"drop").

% CHOOSE-5, only-route: if the matched routes count as one, this one may be taken without the steps.
several(N) :- matched(N,R), class(R,E), matched(N,Q), class(Q,F), E < F.
meets(N,"only-route") :- choosing(N,1), not before(N,1,5), not several(N).
taken(N,1) :- says(N,"only-route","taken").
chosen(N,1,R) :- taken(N,1), seen(N,1,R).

% TRANSPORT-1: a TRANSPORT route takes its address from the target service name; its mirror address plays no part.
% A network address goes with the mirror address. FORWARD-1 comes before both.
transports(N) :- chosen(N,_,R), at(R,transport), not stopped(N).
goes(N,A,null) :- transports(N), read(A).
goes(N,a(K,X),M) :- chosen(N,_,R), route(R,_,_,_,a(K,X),M), K != local, K != transport, not stopped(N).

% TRANSPORT-2: if the name begins with no valid address, it ends as CHOOSE-5 does.
absent(N) :- transports(N), not read(_).

%%% SENDING ON
% SEND-1: an outgoing message whose chosen address is not LOCAL is sent there, unless LOOP-1 applies.
outcome(send,A,M) :- outgoing(N), goes(N,A,M), not loops.

% FORWARD-1: an incoming message that would be sent on is dropped when forwarding is not active; forwarding-inactive: or delayed.
stopped(N) :- incoming(N), chosen(N,_,R), not at(R,local), not forwarding.
meets(N,"forwarding-inactive") :- stopped(N).
outcome(drop) :- says(_,"forwarding-inactive","drop").
outcome(delay) :- says(_,"forwarding-inactive","delay").

% FORWARD-2: an incoming message is forwarded when forwarding is active.
outcome(forward,A,M) :- incoming(N), goes(N,A,M).

% LOOP-1: if the address resolves to this instance, an outgoing message is routed again as an incoming one: round 2.
% self-address: a mirror address may count too.
own_address(N) :- outgoing(N), goes(N,a(K,_),_), self(K).
meets(N,"self-address") :- outgoing(N), goes(N,_,a(K,_)), self(K), not own_address(N).
returns(N) :- own_address(N).
returns(N) :- says(N,"self-address","address-or-mirror").
loops :- returns(N), not transports(N), goes(N,_,null).

% LOOP-1, transport-self-address and mirrored-self-address: on a TRANSPORT route or a mirrored route, the message may be sent instead.
meets(N,"transport-self-address") :- returns(N), transports(N).
meets(N,"mirrored-self-address") :- returns(N), goes(N,_,a(_,_)).
loops :- says(_,("transport-self-address";"mirrored-self-address"),"outside").

% LOOP-1, route-identifier: a message without an identifier may return with that of the chosen route.
offered(I) :- loops, not gives(_), chosen(1,_,R), not at(R,local), route(R,_,_,I,_,_), I != null.
meets(1,"route-identifier") :- offered(_).
carries(2,I) :- offered(I), says(1,"route-identifier","carried").

% LOOP-2: the forward count spans several decisions.

%%% LOCATING THE DESTINATION SERVICE
% A message comes here when a LOCAL route was chosen or when REPLY-1 applied.
locating(N) :- chosen(N,_,R), at(R,local).
locating(N) :- reply(N).

% LOCATE-1: if conversation or chosen route gives an identifier, deliver to the database that has it, if this has the service.
wanted(N,I) :- locating(N), carries(N,I).
wanted(N,I) :- chosen(N,_,R), at(R,local), route(R,_,_,I,_,_), I != null.
delivered(N,D) :- wanted(N,I), identified(D,I), offers(D).

% LOCATE-1, identified-database-without-service: if this lacks the service, it is not found, or delivered there all the same.
meets(N,"identified-database-without-service") :- wanted(N,I), identified(D,I), not offers(D).
delivered(N,D) :- wanted(N,I), identified(D,I), says(N,"identified-database-without-service","deliver").

% LOCATE-2: without an identifier an outgoing message is delivered to the sending database, if that has the service.
by_name(N) :- locating(N), not wanted(N,_).
own(N) :- by_name(N), outgoing(N), origin(D), offers(D).
delivered(N,D) :- own(N), origin(D).

% LOCATE-3: otherwise to any database that has the service.
1 { delivered(N,D) : offers(D) } 1 :- by_name(N), not own(N), offers(_).
outcome(deliver,D) :- delivered(_,D).

% LOCATE-4: if the service is not found, go back to choosing, or stop as CHOOSE-5 does. After REPLY-1 there is no going back.
missing(N) :- locating(N), not delivered(N,_).
{ goes_back(N) } :- missing(N), not reply(N).
absent(N) :- missing(N), not goes_back(N).

% MIRROR-1: mirror addresses play no part in matching and come first in choosing: no MATCH rule looks at one; CHOOSE-1.
% DELAY-1, ACK-1, DYNAMIC-1, MIRROR-2 to MIRROR-6 span several decisions; DEFINE-1 to DEFINE-11 concern definitions: definitions.lp.

#show outcome/1. #show outcome/2. #show outcome/3. #show deviates/3.
