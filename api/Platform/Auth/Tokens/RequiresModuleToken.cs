namespace Actors.Api.Auth;

/// <summary>Endpoint metadata: the caller needs a module's own token. The module's middleware must enforce it.</summary>
internal abstract record RequiresModuleToken(ModuleTokenScheme Scheme);
