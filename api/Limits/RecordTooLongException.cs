namespace Actors.Api.Limits;

/// <summary>Thrown by <see cref="RecordLimitStream"/>.</summary>
internal sealed class RecordTooLongException(int maxBytes) : Exception($"The row is longer than {maxBytes} bytes.");
