namespace Actors.Meetings;

/// <summary>The connection settings for one BigBlueButton server.</summary>
public sealed class BbbServerOptions
{
    /// <summary>The BigBlueButton server's URL, usually ending with /bigbluebutton/.</summary>
    [Required, NotSecret, HttpsByDefault]
    public Uri? Url { get; set; }

    /// <summary>The shared secret, as printed by bbb-conf --secret.</summary>
    [Required]
    public string? Secret { get; set; }

    /// <summary>
    /// The old secret, while the secret is being changed. Actors uses whichever of the two the server accepts.
    /// </summary>
    public string? PreviousSecret { get; set; }

    /// <summary>The checksum algorithm: sha1, sha256, sha384 or sha512. Default: sha256.</summary>
    public BbbAlgorithm Algorithm { get; set; } = BbbAlgorithm.Sha256;

    /// <summary>
    /// The server's capacity relative to the others in its pool. A server with weight 0 gets no new conferences.
    /// Default: 1.
    /// </summary>
    [Range(0.0, 1_000.0)]
    public double Weight { get; set; } = 1;
}
