namespace Actors.Api.Importing;

/// <summary>
/// Thrown when a record in an import, such as an XML node, exceeds the limit of a <see cref="RecordLimitStream"/>.
/// </summary>
internal sealed class RecordTooLongException(int maxBytes) : Exception($"The row is longer than {maxBytes} bytes.");
