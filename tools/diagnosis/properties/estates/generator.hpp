// Generates deployments. Call these inside a RapidCheck property, which records and shrinks their choices.
#pragma once

#include "diagnosis/properties/estates/deployment.hpp"

namespace ssbroute::estates {

/// Three servers, up to two forwarders in a chain, and up to three applications whose conversations all work.
Deployment healthy_deployment();

/// Adds one to three faults. Not every fault affects a conversation.
Deployment with_faults(Deployment deployment);

/// Adds exactly one fault, which can also be NEW_BROKER in a database with services.
Deployment with_one_fault(Deployment deployment);

/// Adds a staging server with a copy of a sender or a target. A copied sender has a waiting message, and is
/// fenced off in one of the usual ways.
Deployment with_copy(Deployment deployment);

/// Adds a database without services to each server. It has arbitrary routes for the other databases'
/// services.
Deployment with_unrelated_databases(Deployment deployment);

/// Up to three servers with one waiting message. The routes can have any identifier, stale ones included, and
/// lead to any server or mirrored pair, their own included.
Deployment arbitrary_deployment();

/// Leaves some servers as a restore from production does: without an endpoint, with a disabled or empty msdb,
/// or with a sender's route that now leads to their own address and a local copy of its target.
Deployment with_unprepared_servers(Deployment deployment);

/// Nothing, one server, or the contents of one database.
Omission some_omission(Deployment const& deployment);

}  // namespace ssbroute::estates
