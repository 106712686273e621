namespace Actors.Api.Problems;

/// <summary>
/// Endpoint metadata: missing or mistyped JSON properties are reported as <c>invalid</c> instead of <c>malformed</c>.
/// </summary>
internal sealed record ReportBindingErrorsAsInvalid;
