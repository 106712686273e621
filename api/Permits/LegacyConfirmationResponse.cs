namespace Actors.Api.Permits;

/// <summary>A response that confirms an operation, in the format of the legacy back office.</summary>
internal sealed record LegacyConfirmationResponse(string Message);
