namespace Actors.Storage;

/// <summary>
/// Declares that a kind of grain state contains a secret, so that all of it is encrypted. Register one as a singleton.
/// The grain must have a string key.
/// </summary>
/// <param name="Name">The name of the state.</param>
public sealed record SecretGrainState(string Name, Type StateType)
{
    internal static string GetPurpose(string stateName) => $"state:{stateName}";
}
