namespace Actors.Api.Operations;

/// <summary>A request to switch a module on or off.</summary>
internal sealed record SwitchModuleRequest(bool Enabled);
