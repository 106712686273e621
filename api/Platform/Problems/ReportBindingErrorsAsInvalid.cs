namespace Actors.Api.Problems;

/// <summary>
/// Endpoint metadata: a JSON property that is missing or has the wrong type gets the error code <c>invalid</c> instead
/// of <c>malformed</c>.
/// </summary>
public sealed record ReportBindingErrorsAsInvalid;
