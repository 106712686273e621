namespace Actors.Api.Permits;

/// <summary>A confirmation message, in the legacy format.</summary>
internal sealed record MessageBody(string Message);
