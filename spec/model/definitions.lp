% The rules DEFINE-1 to DEFINE-11 of ../routing.md as an answer set program: which definitions of routes are refused, and by which rules.
%
% Facts of a definition D, an integer (an option that is not given has no fact; an empty text is given):
%   option(D,O,T)     O is service_name, broker_instance, address or mirror_address; T is its text
%   lifetime(D,S)     S seconds, within the server's range or below it
%   beyond(D)         the lifetime is above the server's range; then without lifetime(D,S)
%   length(T,N)       the text T has N UTF-16 code units
%   form(T,F)         F is local, transport, network (a valid network address), portless (an address without a port)
%                     or none (any other text, still a network address)
%   same(T,U)         the texts T and U are equal as addresses; in both directions, and each with itself
%   name(D,B,N)       D names its route N, in the database B, both compared as given; without this fact DEFINE-11 passes D over
% Definitions are made one after the other, in the order of D. A refused one, for whatever reason, makes no route.

#defined option/3. #defined lifetime/2. #defined beyond/1. #defined length/2. #defined form/2. #defined same/2. #defined name/3.

greatest(broker_instance,128). greatest((service_name;address;mirror_address),256).
gives(D,O) :- option(D,O,_).
has(D,O,F) :- option(D,O,T), O = (address;mirror_address), form(T,F).

% DEFINE-1: A route option must not be an empty string.
refused(D,"DEFINE-1") :- option(D,_,"").

% DEFINE-2: A route option must not exceed its maximum length.
refused(D,"DEFINE-2") :- option(D,O,T), length(T,N), greatest(O,M), N > M.

% DEFINE-3: A route with a mirror address must specify both a service name and an identifier.
refused(D,"DEFINE-3") :- gives(D,mirror_address), not gives(D,service_name).
refused(D,"DEFINE-3") :- gives(D,mirror_address), not gives(D,broker_instance).

% DEFINE-4: A route with an identifier must specify a service name.
refused(D,"DEFINE-4") :- gives(D,broker_instance), not gives(D,service_name).

% DEFINE-5: The two addresses of a mirrored route must be real network addresses, neither LOCAL nor TRANSPORT.
refused(D,"DEFINE-5") :- gives(D,mirror_address), has(D,_,(local;transport)).

% DEFINE-6: An address must be LOCAL, TRANSPORT, a valid network address or an address without a port.
refused(D,"DEFINE-6") :- has(D,_,none).

% DEFINE-7: A TRANSPORT route must not specify a service name, and therefore cannot have an identifier.
refused(D,"DEFINE-7") :- has(D,address,transport), gives(D,service_name).

% DEFINE-8: A lifetime must be a positive number of seconds within the server's range.
refused(D,"DEFINE-8") :- lifetime(D,S), S <= 0.
refused(D,"DEFINE-8") :- beyond(D).

% DEFINE-9: The address and the mirror address of a route must differ.
refused(D,"DEFINE-9") :- option(D,address,T), option(D,mirror_address,U), same(T,U).

% DEFINE-10: A route to the dynamic routing service must not specify an identifier.
refused(D,"DEFINE-10") :- option(D,service_name,"SQL/ServiceBroker/BrokerConfiguration"), gives(D,broker_instance).

% DEFINE-11: Route names must be unique within a database.
refused(D,"DEFINE-11") :- name(D,B,N), name(E,B,N), E < D, not refused(E,_).

#show refused/2.
