//! Declarations of structs and tuples, and of single fields.

/// Structs as messages: `QueuePass = Pass { index, until: until_ms, nobody_waits }`, with the message on the right.
///
/// Other fields of the message keep their defaults, and the caller can set them.
#[macro_export]
macro_rules! messages {
    ($($Type:ident = $Message:ident {
        $($field:tt $(: $name:ident)? $(as $codec:ident)?),* $(,)?
    })*) => {$(
        impl $crate::wire::Wire<$crate::v1::$Message> for $Type {
            fn encode(&self) -> $crate::v1::$Message {
                // `decode` is the place where the compiler reports missing fields.
                let Self { $($field $(: $name)?,)* .. } = self;
                let mut wire = $crate::v1::$Message::default();
                $($crate::field!(encode wire $field $(: $name)? $(as $codec)?);)*
                wire
            }

            fn decode(
                wire: $crate::v1::$Message,
                _: &'static str,
            ) -> Result<Self, $crate::DecodeError> {
                Ok(Self {$(
                    $field: $crate::field!(decode wire $Message $field $(: $name)? $(as $codec)?),
                )*})
            }
        }
        $crate::required!($Type = $Message);
    )*};
}

/// Tuples, and structs that contain parts of other types, as messages:
///
/// ```text
/// (ShardId, u64): (from, last) = SavedInbox { from, last as counter }
/// Ticket: (Ticket { id, order, leg, .. }) = SavedTicket { id, leg { order, leg }, .. }
/// ```
///
/// The pattern in the middle takes the value apart and builds it, so it names values like the fields of the message.
/// `leg` on the right is a message inside the message.
#[macro_export]
macro_rules! patterns {
    ($($Type:ty: $pattern:tt = $Message:ident {
        $($name:ident $({
            $($inner:ident $(as $inner_codec:ident)?),* $(,)?
        })? $(as $codec:ident)?),* $(,)?
    })*) => {$(
        impl $crate::wire::Wire<$crate::v1::$Message> for $Type {
            #[allow(unused_parens)] // They only delimit the pattern of a struct.
            fn encode(&self) -> $crate::v1::$Message {
                let $pattern = self;
                let mut wire = $crate::v1::$Message::default();
                $($crate::field!(
                    encode wire $name $({ $($inner $(as $inner_codec)?),* })? $(as $codec)?
                );)*
                wire
            }

            #[allow(unused_parens)] // As above.
            fn decode(
                wire: $crate::v1::$Message,
                _: &'static str,
            ) -> Result<Self, $crate::DecodeError> {
                $($crate::field!(
                    let wire $Message $name $({ $($inner $(as $inner_codec)?),* })? $(as $codec)?
                );)*
                Ok($pattern)
            }
        }
    )*};
}

/// Types with one unnamed field, which are written as that field: `OrderId(u128)`.
#[macro_export]
macro_rules! newtypes {
    ($($Type:ident($inner:ty)),* $(,)?) => {$(
        impl<W> $crate::wire::Wire<W> for $Type
        where
            $inner: $crate::wire::Wire<W>,
        {
            fn encode(&self) -> W {
                $crate::wire::Wire::encode(&self.0)
            }

            fn decode(wire: W, field: &'static str) -> Result<Self, $crate::DecodeError> {
                $crate::wire::Wire::decode(wire, field).map(Self)
            }
        }
    )*};
}

/// Lets a message be a required field of others. Protobuf has no such fields, so prost reads each one as an `Option`.
#[macro_export]
macro_rules! required {
    ($Type:ty = $Message:ident) => {
        impl $crate::wire::Wire<Option<$crate::v1::$Message>> for $Type {
            fn encode(&self) -> Option<$crate::v1::$Message> {
                Some($crate::wire::Wire::encode(self))
            }

            fn decode(wire: Option<$crate::v1::$Message>, field: &'static str) -> Result<Self, $crate::DecodeError> {
                $crate::wire::Wire::decode($crate::error::required(wire, field)?, field)
            }
        }
    };
}

/// One field of a declaration, for the macros above. `$Message` only names it in errors.
#[doc(hidden)]
#[macro_export]
macro_rules! field {
    (encode $wire:ident $field:tt: $name:ident $(as $codec:ident)?) => {
        $crate::field!(encode $wire $name $(as $codec)?)
    };
    (encode $wire:ident $name:ident) => {
        $wire.$name = $crate::wire::Wire::encode($name)
    };
    (encode $wire:ident $name:ident as $codec:ident) => {
        $wire.$name = $codec::encode($name)
    };
    (encode $wire:ident $name:ident { $($inner:ident $(as $codec:ident)?),* }) => {
        let part = $wire.$name.get_or_insert_default();
        $($crate::field!(encode part $inner $(as $codec)?);)*
    };
    (encode $value:ident of $member:tt) => {
        $crate::wire::Wire::encode($value)
    };
    (let $wire:ident $Message:ident $name:ident { $($inner:ident $(as $codec:ident)?),* }) => {
        let field = concat!(stringify!($Message), ".", stringify!($name));
        let part = $crate::error::required($wire.$name, field)?;
        $(let $inner = $crate::field!(decode part $name $inner $(as $codec)?);)*
    };
    (let $wire:ident $Message:ident $name:ident $(as $codec:ident)?) => {
        let $name = $crate::field!(decode $wire $Message $name $(as $codec)?);
    };
    (decode $wire:ident $Message:ident $field:tt: $name:ident $(as $codec:ident)?) => {
        $crate::field!(decode $wire $Message $name $(as $codec)?)
    };
    (decode $wire:ident $Message:ident $name:ident) => {
        $crate::wire::Wire::decode(
            $wire.$name,
            concat!(stringify!($Message), ".", stringify!($name)),
        )?
    };
    (decode $wire:ident $Message:ident $name:ident as $codec:ident) => {
        $codec::decode($wire.$name, concat!(stringify!($Message), ".", stringify!($name)))?
    };
}
