using System.Security.Cryptography;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;

namespace Trading.Silo.Tendering.Openings;

/// <summary>
/// The in-memory state of one lot's session: the session key or, after a restart, the key shares submitted so far to
/// recover that key.
/// </summary>
internal sealed class OpeningSessionState(OpeningSession announced, ISm2PrivateKey? key)
{
    private readonly Lock _gate = new();
    private readonly Dictionary<Role, byte[]> _shares = [];
    private ISm2PrivateKey? _key = key;
    private bool _isOpening;
    private bool _rerunRequested;

    public OpeningSession Announced { get; } = announced;

    public ISm2PrivateKey? Key
    {
        get
        {
            lock (_gate)
            {
                return _key;
            }
        }
    }

    public bool HasKeyShare(Role holder)
    {
        lock (_gate)
        {
            return _shares.ContainsKey(holder);
        }
    }

    /// <summary>
    /// Accepts a key share, and rebuilds the key once both are present. Returns false if they give the wrong key.
    /// </summary>
    public bool AddKeyShare(Role holder, byte[] share)
    {
        lock (_gate)
        {
            _shares[holder] = share;
            if (_shares.Count < 2)
            {
                return true;
            }

            var scalar = new byte[SessionKeyShares.Size];
            foreach (var one in _shares.Values)
            {
                SessionKeyShares.Xor(scalar, one);
            }

            _shares.Clear();
            _key = SessionKeyShares.Join(scalar, Certificate.FromPem(Announced.Certificate).Id);
            CryptographicOperations.ZeroMemory(scalar);
            return _key is not null;
        }
    }

    /// <summary>
    /// Marks an opening attempt as running. If an attempt is already running, returns false and requests another
    /// attempt after it.
    /// </summary>
    public bool TryEnter()
    {
        lock (_gate)
        {
            _rerunRequested = _isOpening;
            return !_isOpening && (_isOpening = true);
        }
    }

    /// <summary>
    /// Marks the current attempt to decrypt the lot's bids as finished. Returns true if another attempt was requested
    /// while it ran, for example because the last required key share arrived.
    /// </summary>
    public bool Leave()
    {
        lock (_gate)
        {
            _isOpening = false;
            return _rerunRequested;
        }
    }

    /// <summary>Discards the key once the opening is recorded, so that nothing more can be decrypted.</summary>
    public void DestroyKey()
    {
        lock (_gate)
        {
            _key = null;
            _shares.Clear();
        }
    }
}
