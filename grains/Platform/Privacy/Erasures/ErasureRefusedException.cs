namespace Actors.Privacy;

/// <summary>Thrown by a handler that must not erase a record. The request ends, and is not retried.</summary>
public sealed class ErasureRefusedException(string message) : Exception(message);
