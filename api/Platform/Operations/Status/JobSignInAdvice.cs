namespace Actors.Api.Operations;

/// <summary>What the status says when a module's background job cannot sign in to an external service.</summary>
/// <param name="Job">The name of the job's class.</param>
public sealed record JobSignInAdvice(string Job, LocalizableText Message, LocalizableText Remedy);
