namespace Actors.Storage;

/// <summary>Thrown when a <see cref="ListQuery"/> is invalid. The message names the parameter.</summary>
public sealed class ListQueryException(string message) : Exception(message);
