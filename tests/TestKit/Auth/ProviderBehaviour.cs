namespace Actors.TestKit;

/// <summary>The ways in which an <see cref="IdentityProvider"/> can imitate other providers.</summary>
public enum ProviderBehaviour
{
    /// <summary>Follows the specification, and has no consent page.</summary>
    Standard,

    /// <summary>
    /// Like Authentic: has a consent page, and checks the request again after each form. It asks for a login if
    /// <c>prompt</c> is <c>login</c>, or if the login is at least <c>max_age</c> old.
    /// </summary>
    Authentic,

    /// <summary>
    /// Like LemonLDAP::NG 2.16: as <see cref="Authentic"/>, but <c>prompt=login</c> accepts a login for five seconds,
    /// and <c>max_age=0</c> is ignored.
    /// </summary>
    LemonLdap,

    /// <summary>Asks for a new login only because of <c>prompt=login</c>.</summary>
    IgnoresMaxAge,

    /// <summary>Never asks for a new login.</summary>
    IgnoresMaxAgeAndPrompt,

    /// <summary>Signs ID tokens with HS256, as Authentic does by default.</summary>
    SignsWithClientSecret,
}
