using Orleans.Storage;

namespace Actors.Storage;

/// <summary>Serializes grain state as JSON, and encrypts each <see cref="SecretGrainState"/>.</summary>
public sealed class EncryptingStateSerializer(SecretCipher cipher, IEnumerable<SecretGrainState> secretStates)
    : IGrainStorageSerializer
{
    private readonly JsonStateSerializer _json = new();
    private readonly Dictionary<Type, string> _purposes = secretStates.ToDictionary(
        state => state.StateType,
        state => SecretGrainState.GetPurpose(state.Name)
    );

    public BinaryData Serialize<T>(T? input)
    {
        var json = _json.Serialize<T>(input);
        return _purposes.TryGetValue(typeof(T), out var purpose)
            ? new BinaryData(cipher.Protect(purpose, json.ToArray()))
            : json;
    }

    public T Deserialize<T>(BinaryData input)
    {
        var json = _purposes.TryGetValue(typeof(T), out var purpose)
            ? new BinaryData(cipher.Unprotect(purpose, input.ToArray()))
            : input;
        return _json.Deserialize<T>(json);
    }
}
