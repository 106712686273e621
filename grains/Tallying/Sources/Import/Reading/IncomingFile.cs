using Actors.Importing;

namespace Actors.Tallying.Sources;

/// <summary>A file that has been read as tickets. Its table has the user's answers.</summary>
/// <param name="Rows">The rows in the order of the file. A row with a quantity appears once for each ticket.</param>
/// <param name="Questions">The questions about what the file's columns and values mean.</param>
public sealed record IncomingFile(
    ImportContext Context,
    NameColumns Names,
    IReadOnlyList<IncomingTicket> Rows,
    IReadOnlyList<ImportQuestion> Questions
);
