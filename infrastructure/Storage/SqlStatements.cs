namespace Actors.Storage;

/// <summary>One or more SQL statements, each terminated by a semicolon, and their parameters.</summary>
public sealed record SqlStatements(string Sql, object Parameters);
