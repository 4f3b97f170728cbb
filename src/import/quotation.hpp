// Text without what mails and consoles put in front of its lines.
#pragma once

#include <string>

namespace ssbroute::formats {

/// Takes away the `>` of quoted mails and the `1> ` of sqlcmd, and puts plain signs in place of the lines
/// that boxes are drawn with. Where nothing of this is there, the text stays as it is.
std::string without_quotation(std::string text);

}  // namespace ssbroute::formats
