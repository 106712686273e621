namespace Actors.Api.Printing;

/// <summary>A request to let a file print beyond its sender's limit.</summary>
/// <param name="Released">The new total: the sum of <c>released</c> and <c>excess</c> in the file's status.</param>
public sealed record ReleaseJobRequest([property: Range(1, MemberService.MaxQuotaSheets)] int Released);
