namespace Actors.Storage;

/// <summary>Thrown when the database is healthy but rejects a row's data, so a retry would fail again.</summary>
public sealed class RowRefusedException(string message, Exception? inner) : IOException(message, inner);
