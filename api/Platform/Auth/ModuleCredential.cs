namespace Actors.Api.Auth;

/// <summary>Keeps a connection open only while its module is switched on.</summary>
public sealed record ModuleCredential(ProductModule Module) : Credential
{
    /// <summary>Returns the key under which a connection's module is tracked, next to its other credential.</summary>
    public static string GetKey(string connection) => $"{connection}/module";
}
