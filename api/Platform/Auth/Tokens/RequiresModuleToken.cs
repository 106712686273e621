namespace Actors.Api.Auth;

/// <summary>Endpoint metadata: the caller needs a module's own token. The module's middleware must enforce it.</summary>
public abstract record RequiresModuleToken(ModuleTokenScheme Scheme);
