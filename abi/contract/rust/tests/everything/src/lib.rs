// SPDX-License-Identifier: Apache-2.0

//! Uses every type and operation, for everything.test of the C SDK.

mod sample;

use sample::{Sample, State};
use vtchain::{prelude::*, Call, Decimal};

#[derive(Storage)]
pub struct Everything {
    kept: Cell<Sample>,
    squares: Map<(State, String, i32), i64>,
    /// The sum of "ticks".
    tick_sum: Cell<i64>,
}

#[derive(Value)]
pub struct Part {
    some_text: String,
    extra: Option<i64>,
}

#[derive(Value, Clone)]
pub struct Payment {
    asset: Asset,
    amount: Amount,
}

#[derive(Value)]
pub struct Facts {
    contract: Address,
    owner: Option<Address>,
    caller: Address,
    time_ms: i64,
    has_chain: bool,
}

#[derive(Events)]
enum Event {
    Paid { from: Address, payment: Payment },
    Ticked,
}

#[derive(Errors)]
enum Failure {
    Refused,
}

#[contract(events = Event, errors = Failure)]
impl Everything {
    //! An inner attribute must not hide the first method.

    pub fn echo(&self, sample: Sample) -> Sample {
        sample
    }

    pub fn keep(&mut self, sample: Option<Sample>) {
        match sample {
            Some(sample) => self.kept.set(&sample),
            None => self.kept.remove(),
        }
    }

    pub fn load(&self) -> Option<Sample> {
        self.kept.get()
    }

    pub fn fill(&mut self, state: State, name: String, count: i32) {
        for i in 0..count {
            let key = (state, name.clone(), i);
            self.squares.set(&key, &i64::from(i * i)); // fails: key
        }
    }

    pub fn page(&self, state: State, name: String, after: Option<i32>, limit: i32) -> Vec<i64> {
        let after = after.map(|index| (state, name.clone(), index));
        let scan = self.squares.scan(limit.try_into().unwrap_or(0));
        let scan = scan.prefix(&(state, name)).after(after.as_ref());
        scan.map(|(_, value)| value).collect()
    }

    pub fn drain(&mut self, state: State) -> i64 {
        let mut sum = 0;
        for (key, _) in self.squares.scan(1000).prefix(&state) {
            sum += self.squares.get(&key).unwrap();
            self.squares.remove(&key);
        }
        sum
    }

    pub fn facts(&self) -> Facts {
        let now = context();
        Facts {
            contract: now.this,
            owner: now.owner,
            caller: caller(),
            time_ms: now.time_ms,
            has_chain: now.height > 0 && !now.chain.is_empty(),
        }
    }

    #[payable]
    pub fn deposit(&mut self) -> Payment {
        let vtchain::Context { asset, amount, .. } = context();
        let payment = Payment { asset, amount };
        emit(Event::Paid {
            from: caller(),
            payment: payment.clone(),
        });
        payment
    }

    pub fn holds(&self, who: Address, asset: Option<Asset>) -> Amount {
        vtchain::balance(who, asset.as_ref())
    }

    pub fn pay(&mut self, to: Address, amount: Amount) -> Result<()> {
        vtchain::transfer(to, amount, None) // fails: pay
    }

    pub fn relay(&mut self, to: Address, amount: Amount, asset: Asset) -> Result<Payment> {
        Call::new(to, "deposit", ()).pay(amount, Some(&asset)).run()
    }

    pub fn misbehave(&mut self, how: String) -> Result<()> {
        let mut few = vec![0; how.len() - 1];
        self.tick_sum.set(&99);
        match how.as_str() {
            "named" => Err(Failure::Refused)?, // fails: named
            "panic" => few[how.len()] = 1,     // fails: panic
            "loop" => loop {
                std::hint::spin_loop();
            },
            _ => {}
        }
        Ok(())
    }

    pub fn attempt(&mut self, to: Address, how: String) -> String {
        match Call::new(to, "misbehave", (how,)).gas(5_000_000).run() {
            Ok(()) => "fine".into(),
            Err(error) => error.name().into(),
        }
    }

    pub fn narrow(&self, to: Address, sample: Sample) -> Result<Part> {
        vtchain::call(to, "echo", (sample,))
    }

    pub fn misread(&self, to: Address) -> Result<i64> {
        vtchain::call(to, "facts", ()) // fails: misread
    }

    #[reentrant]
    pub fn ticks(&self) -> i64 {
        self.tick_sum.get().unwrap_or(0)
    }

    pub fn ticks_of(&self, to: Address) -> Result<i64> {
        vtchain::call(to, "ticks", ())
    }

    #[internal]
    pub fn tick(&mut self, n: i64) {
        self.tick_sum.set(&(self.ticks() + n));
        emit(Event::Ticked);
    }

    const DELAY_MS: i64 = 5000;

    pub fn later(&mut self, n: i64, cancel: bool) -> Result<()> {
        let time = context().time_ms + Self::DELAY_MS;
        let timer = vtchain::schedule(time, 5_000_000, "tick", (n,))?;
        if cancel {
            vtchain::cancel(timer)?;
        }
        Ok(())
    }

    pub fn migrate(&mut self, n: i64) {
        self.tick_sum.set(&n);
    }

    pub fn national(&self, data: Vec<u8>) -> Vec<u8> {
        vtchain::sm3(&data)
    }

    pub fn digest(&self, data: Vec<u8>, keccak: bool) -> Vec<u8> {
        match keccak {
            true => vtchain::keccak256(&data),
            false => vtchain::sha256(&data),
        }
    }

    pub fn is_signed(&self, key: Vec<u8>, message: Vec<u8>, signature: Vec<u8>) -> bool {
        vtchain::verify("schnorr", &key, &message, &signature).is_some()
    }

    pub fn native_assets(&self) -> Vec<Asset> {
        vec![vtchain::token(), vtchain::gas_asset()]
    }

    pub fn roles_of(&self, who: Address) -> Vec<String> {
        vtchain::roles(who)
    }

    pub fn say(&mut self, amount: Amount) {
        vtchain::log(&format!("{amount} units"));
    }

    pub fn parses(&self, text: Option<String>) -> Result<bool> {
        Ok(Address::parse(&text.unwrap_or_else(|| caller().to_string()))? == caller())
    }

    pub fn calculate(&self, a: Amount, sign: String, b: Amount) -> Amount {
        match sign.as_str() {
            "+" => a + b, // fails: sum
            "-" => a - b,
            "*" => a * b,
            "/" => a / b,
            _ => a % b,
        }
    }

    pub fn to_amount(&self, n: i64) -> Amount {
        Amount::from(n.max(0).unsigned_abs()) - Amount::from(n < 0)
    }

    pub fn same_decimal(&self, value: Decimal) -> Decimal {
        let (units, scale) = value.parts().expect("too many digits");
        Decimal::new(vtchain::BigInt::from(units).to_i128().unwrap(), scale)
    }

    pub fn churn(&self, count: i32) -> i64 {
        let numbers: Vec<Box<i64>> = (0..count).map(|i| Box::new(i.into())).collect();
        *numbers[numbers.len() - 1]
    }
}
