namespace Actors.Api.Limits;

/// <summary>One line of a request body.</summary>
/// <param name="Number">The line number, starting at 1.</param>
/// <param name="Text">The bytes of the line; empty if it is too long.</param>
public readonly record struct BodyLine(int Number, ReadOnlyMemory<byte> Text, bool IsTooLong);
