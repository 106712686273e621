namespace Actors.Api.Printing;

/// <summary>
/// An IPP attribute. Each value is an int, a bool, a string, a pair of ints (a range), a timestamp, a byte array or an
/// array of attributes (a collection).
/// </summary>
internal sealed record IppAttributeValues(IppTag Tag, string Name, params IReadOnlyList<object> Values);
