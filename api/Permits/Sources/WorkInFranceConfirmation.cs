namespace Actors.Api.Permits;

/// <summary>A response that confirms an operation, in the format of work-in-france.</summary>
internal sealed record WorkInFranceConfirmation(string Message);
