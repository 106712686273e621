namespace Actors;

/// <summary>
/// Thrown when the database, the file storage or another service is unreachable, full or failing. The request is not
/// at fault, so the API returns 503 and queues retry the item.
/// </summary>
/// <remarks>
/// It derives from <see cref="IOException"/>, so that one catch clause can handle every storage error.
/// </remarks>
public class DependencyUnavailableException(string message, Exception? inner = null) : IOException(message, inner);
