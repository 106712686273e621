using System.Buffers.Text;
using System.Security.Cryptography;

namespace Actors.ApiKit;

/// <summary>A WebAuthn authenticator with one ES256 passkey. It has no signature counter.</summary>
internal sealed class SoftwareAuthenticator(string domain) : IDisposable
{
    private const byte UserPresentAndVerified = 0x05;
    private const byte HasCredentialData = 0x40;

    private readonly ECDsa _key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
    private readonly byte[] _credentialId = RandomNumberGenerator.GetBytes(16);
    private string _userHandle = "";

    public void Dispose() => _key.Dispose();

    /// <summary>Returns what <c>navigator.credentials.create</c> would return, as JSON.</summary>
    public string Create(JsonNode options)
    {
        _userHandle = (string)options["user"]!["id"]!;
        var point = _key.ExportParameters(includePrivateParameters: false).Q;

        // The CBOR map { kty: EC2, alg: ES256, crv: P-256, x, y } of RFC 9053.
        byte[] publicKey =
        [
            .. Convert.FromHexString("A5010203262001215820"),
            .. point.X!,
            0x22,
            0x58,
            0x20,
            .. point.Y!,
        ];
        byte[] data =
        [
            .. CreateAuthenticatorData(UserPresentAndVerified | HasCredentialData),
            .. Guid.Empty.ToByteArray(),
            0,
            (byte)_credentialId.Length,
            .. _credentialId,
            .. publicKey,
        ];

        // The CBOR map { fmt: "none", attStmt: {}, authData }.
        var header = Convert.FromHexString("A363666D74646E6F6E656761747453746D74A068617574684461746158");
        byte[] attestation = [.. header, (byte)data.Length, .. data];
        return ToCredentialJson(
            new
            {
                clientDataJSON = Base64Url.EncodeToString(CreateClientData("create", options, $"https://{domain}")),
                attestationObject = Base64Url.EncodeToString(attestation),
            }
        );
    }

    /// <summary>Returns what <c>navigator.credentials.get</c> would return on a page of this origin, as JSON.</summary>
    public string Sign(JsonNode options, string origin)
    {
        var clientData = CreateClientData("get", options, origin);
        var data = CreateAuthenticatorData(UserPresentAndVerified);
        byte[] signed = [.. data, .. SHA256.HashData(clientData)];
        var signature = _key.SignData(signed, HashAlgorithmName.SHA256, DSASignatureFormat.Rfc3279DerSequence);
        return ToCredentialJson(
            new
            {
                clientDataJSON = Base64Url.EncodeToString(clientData),
                authenticatorData = Base64Url.EncodeToString(data),
                signature = Base64Url.EncodeToString(signature),
                userHandle = _userHandle,
            }
        );
    }

    private static byte[] CreateClientData(string operation, JsonNode options, string origin) =>
        JsonSerializer.SerializeToUtf8Bytes(
            new
            {
                type = $"webauthn.{operation}",
                challenge = (string)options["challenge"]!,
                origin,
            }
        );

    private byte[] CreateAuthenticatorData(byte flags) =>
        [.. SHA256.HashData(Encoding.UTF8.GetBytes(domain)), flags, 0, 0, 0, 0];

    private string ToCredentialJson(object response) =>
        JsonSerializer.Serialize(
            new
            {
                id = Base64Url.EncodeToString(_credentialId),
                type = "public-key",
                clientExtensionResults = new { },
                response,
            }
        );
}
