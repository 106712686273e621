namespace Actors.TestKit;

/// <summary>The protocol that a <see cref="PushServiceDouble"/> serves.</summary>
public enum PushTransport
{
    /// <summary>HTTP/1.1 in clear text.</summary>
    CleartextHttp1 = 0,

    /// <summary>HTTP/2 only, in clear text.</summary>
    CleartextHttp2 = 1,

    /// <summary>HTTP/2 or HTTP/1.1 over TLS, with a self-signed certificate.</summary>
    Tls = 2,
}
